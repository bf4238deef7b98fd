package org.nonos.mesh.gateway.zone.owner;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.Schedule;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.remote.DirectChoice;
import org.nonos.mesh.gateway.zone.remote.HeadClient;
import org.nonos.mesh.gateway.zone.remote.Isolation;
import org.nonos.mesh.gateway.zone.remote.Route;
import org.nonos.mesh.gateway.zone.remote.ZoneNetwork;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Visits each owned zone after a change, and about hourly. A visit continues whatever a crash has interrupted. */
public final class OwnerUpkeep {
    /** How long an expired plain share is still listed. */
    private static final long LISTED_MILLIS = 7 * Intervals.DAY;

    final ZoneContext context;
    final ZoneNetwork network;
    final OwnerStore store;
    final TicketTable tickets;
    final SelfHosting hosting;

    private final Schedule schedule;
    private final StatusTable statuses;

    public OwnerUpkeep(
            ZoneContext context, ZoneNetwork network, OwnerStore store, TicketTable tickets, SelfHosting hosting) {
        this.context = context;
        this.network = network;
        this.store = store;
        this.tickets = tickets;
        this.hosting = hosting;
        this.schedule = new Schedule(context);
        this.statuses = new StatusTable(context.executor());
    }

    /** Once, when the node starts. */
    public void start() {
        store.zones()
                .forEach(zone -> store.find(zone).ifPresent(owned -> {
                    hosting.review(owned);
                    statuses.begin(zone, ZoneStatus.of(owned, hosting.serves(zone), context.nowMillis(), 0, List.of()));
                }));
        context.executor().execute(tickets::connect);
        visitAllWithin(30 * Intervals.SECOND);
    }

    public void visitAllWithin(long millis) {
        store.zones()
                .forEach(zone -> schedule.wake(
                        zone, context.jitter(millis + (store.zones().size() - 1) * Intervals.SECOND)));
    }

    public StatusTable statuses() {
        return statuses;
    }

    public Exposure exposure(Bytes32 zone) {
        return Exposure.of(network, !tickets.direct().of(zone).isEmpty());
    }

    public Route route(Bytes32 zone) {
        return network.route(heads(zone).isolation());
    }

    public void tick() {
        schedule.runDue(this::visit);
    }

    void changed(Bytes32 zone) {
        statuses.begin(zone, ZoneStatus.placing(0, 0));
        schedule.wake(zone, 0);
        tick();
    }

    HeadClient heads(Bytes32 zone) {
        return new HeadClient(
                context,
                network,
                Isolation.of("own", zone).directTo(tickets.direct().of(zone)));
    }

    private long visit(Bytes32 zone) {
        StatusTable.Change change = statuses.current(zone);
        boolean justChanged = statuses.of(zone).state() == ZoneStatus.State.PLACING;
        Optional<OwnedZone> found = store.find(zone);
        if (found.isEmpty()
                || (found.get().name().isEmpty()
                        && context.nowMillis() > found.get().head().expiresAtMillis() + LISTED_MILLIS)) {
            found.ifPresent(_ -> store.remove(zone));
            hosting.stop(zone);
            tickets.chooseRoute(zone, DirectChoice.CIRCUITS);
            statuses.remove(zone);
            return Schedule.NEVER;
        }
        OwnerVisit visit = new OwnerVisit(this, found.get(), (sent, total) -> {
            if (!statuses.report(zone, change, ZoneStatus.placing(sent, total))) {
                throw OwnerVisit.replaced();
            }
        });
        try {
            tickets.connect();
            boolean finished = visit.run(justChanged);
            return Math.min(schedule.delayAfter(zone, finished, visit.usualDelayMillis()), visit.latestDelayMillis());
        } finally {
            statuses.report(zone, change, visit.status());
        }
    }
}
