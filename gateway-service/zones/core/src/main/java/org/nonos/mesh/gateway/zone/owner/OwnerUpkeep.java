package org.nonos.mesh.gateway.zone.owner;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.Schedule;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.message.DraftId;
import org.nonos.mesh.gateway.zone.remote.ChunkFetcher;
import org.nonos.mesh.gateway.zone.remote.Destination;
import org.nonos.mesh.gateway.zone.remote.HeadAnswers;
import org.nonos.mesh.gateway.zone.remote.HeadClient;
import org.nonos.mesh.gateway.zone.remote.Isolation;
import org.nonos.mesh.gateway.zone.remote.Route;
import org.nonos.mesh.gateway.zone.remote.ZoneNetwork;
import org.nonos.mesh.gateway.zone.store.Scrubber;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;

/**
 * Visits each owned zone after a change, and about hourly; most visits to a {@linkplain SettledZones settled} zone send nothing. A visit
 * continues whatever a crash has interrupted.
 */
public final class OwnerUpkeep {
    /** How long an expired plain share is still listed. */
    private static final long LISTED_MILLIS = 7 * Intervals.DAY;

    /** More than an upload sends ahead of its confirmations. */
    private static final long IN_FLIGHT_BYTES = 16 << 20;

    private static final int MAX_EARLY_UPLOADS = 16;

    final ZoneContext context;
    final ZoneNetwork network;
    final OwnerStore store;
    final TicketTable tickets;
    final SelfHosting hosting;
    final KeyDeposits deposits;
    final Scrubber scrubber;
    final SettledZones settled;

    /** Zones that are due for renewal, deletion or a new date once the clock is confirmed. */
    private final Set<Bytes32> awaitingClock = ConcurrentHashMap.newKeySet();

    /** Zones whose last change has reached a mirror whole. */
    private final Set<Bytes32> delivered = ConcurrentHashMap.newKeySet();

    /** Of the latest shares. */
    final Map<Bytes32, EarlyUpload> earlyUploads = Collections.synchronizedMap(new BoundedMap<>(MAX_EARLY_UPLOADS));

    private final Schedule schedule;
    private final StatusTable statuses;

    public OwnerUpkeep(
            ZoneContext context,
            ZoneNetwork network,
            OwnerStore store,
            TicketTable tickets,
            SelfHosting hosting,
            KeyDeposits deposits,
            SettledZones settled) {
        this.settled = settled;
        this.context = context;
        this.network = network;
        this.store = store;
        this.tickets = tickets;
        this.hosting = hosting;
        this.deposits = deposits;
        this.scrubber = new Scrubber(context, store.packs());
        this.schedule = new Schedule(context);
        this.statuses = new StatusTable(context.executor());
    }

    /** Once, when the node starts. */
    public void start() {
        store.zones()
                .forEach(zone -> store.find(zone).ifPresent(owned -> {
                    reviewHosting(owned, false);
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
        if (context.clock().isConfirmed()) {
            List.copyOf(awaitingClock).stream().filter(awaitingClock::remove).forEach(zone -> schedule.wake(zone, 0));
        }
        schedule.runDue(this::visit);
    }

    public KeyDeposits deposits() {
        return deposits;
    }

    public boolean awaitsClock() {
        return !awaitingClock.isEmpty();
    }

    /** Also while the rest of an upload may be on its way. */
    boolean mayBeDelivered(Bytes32 zone) {
        ZoneStatus status = statuses.of(zone);
        return delivered.contains(zone)
                || (status.state() == ZoneStatus.State.PLACING
                        && status.totalBytes() - status.sentBytes() < IN_FLIGHT_BYTES);
    }

    /** Fetches the packs of that head which this node lacks, as far as their holders answer. */
    void fetchPacks(ZoneHead head, HeadAnswers answers) {
        Bytes32 zone = head.zone().hash();
        new VersionWriter(context, store.packs(), zone)
                .recover(
                        head.packs(),
                        new ChunkFetcher(
                                context,
                                network,
                                heads(zone).isolation(),
                                head.zone(),
                                answers.holders(head).stream()
                                        .<Destination>map(Destination.Mirror::new)
                                        .toList()));
    }

    /** To the invited mirrors that {@link Placement} will upload to. */
    EarlyUpload uploadEarly(ZoneId zone, ShareRequest request) {
        int copies = request.copies()
                .or(() -> store.find(zone.hash()).map(it -> it.head().copies()))
                .orElse(Placement.UPLOADS);
        Isolation isolation = heads(zone.hash()).isolation();
        EarlyUpload early = new EarlyUpload(
                store.packs(),
                zone.hash(),
                tickets.candidates(zone, List.of()).stream()
                        .filter(tickets::isInvitedBy)
                        .limit(Math.min(copies, Placement.UPLOADS))
                        .map(mirror -> new DraftSender(
                                context, network, isolation, mirror, new DraftId(tickets.secretFor(mirror), zone)))
                        .toList());
        earlyUploads.put(zone.hash(), early);
        return early;
    }

    void changed(Bytes32 zone) {
        delivered.remove(zone);
        statuses.begin(zone, ZoneStatus.placing(0, 0));
        schedule.wake(zone, 0);
        tick();
    }

    /** A service's circuits cost over 100 MB a day, so none stands by for a settled zone. */
    void reviewHosting(OwnedZone zone, boolean recent) {
        if (settled.find(zone).isPresent()) {
            hosting.stop(zone.hash());
        } else {
            hosting.review(zone, recent);
        }
    }

    HeadClient heads(Bytes32 zone) {
        return new HeadClient(context, network, tickets.isolationOf(zone));
    }

    private long visit(Bytes32 zone) {
        StatusTable.Change change = statuses.current(zone);
        boolean justChanged = statuses.of(zone).state() == ZoneStatus.State.PLACING;
        Optional<OwnedZone> found = store.find(zone);
        if (found.isEmpty()
                || (found.get().name().isEmpty()
                        && context.confirmedMillis() > found.get().head().expiresAtMillis() + LISTED_MILLIS)) {
            found.ifPresent(_ -> store.remove(zone));
            hosting.stop(zone);
            tickets.forget(zone);
            settled.remove(zone);
            statuses.remove(zone);
            scrubber.forget(zone);
            delivered.remove(zone);
            return Schedule.NEVER;
        }
        OwnerVisit visit = new OwnerVisit(this, found.get(), (sent, total) -> {
            if (!statuses.report(zone, change, ZoneStatus.placing(sent, total))) {
                throw OwnerVisit.replaced();
            }
            if (sent == total) {
                delivered.add(zone);
            }
        });
        try {
            Set<NodeId> undialled = tickets.connect().failed();
            boolean confirmed = context.clock().isConfirmed();
            boolean finished = visit.run(justChanged, undialled);
            if (settled.find(store.require(zone)).isPresent()) {
                network.release(tickets.isolationOf(zone));
            }
            if (!confirmed && visit.needsClock()) {
                awaitingClock.add(zone);
            }
            return Math.min(schedule.delayAfter(zone, finished, visit.usualDelayMillis()), visit.latestDelayMillis());
        } finally {
            statuses.report(zone, change, visit.status());
        }
    }
}
