package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Schedule;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.remote.Route;
import org.nonos.mesh.apps.sharing.zone.store.Scrubber;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Schedules the visits to owned zones: one after each change, and one about every hour. Most visits to a {@linkplain SettledZones
 * settled} zone send nothing. A visit continues whatever a crash has interrupted.
 */
public final class OwnerUpkeep {
    private static final long DELIVERY_WAIT_MILLIS = 15 * Intervals.SECOND;

    private final OwnerParts parts;
    private final ZoneContext context;
    private final OwnerStore store;
    private final Scrubber scrubber;
    private final MirrorRecheck recheck;
    private final Schedule schedule;
    private final StatusTable statuses;

    /** These zones are due for renewal, deletion or a new date once the clock is confirmed. */
    private final Set<Bytes32> awaitingClock = ConcurrentHashMap.newKeySet();

    private volatile Optional<Consumer<Bytes32>> announcer = Optional.empty();

    public OwnerUpkeep(OwnerParts parts) {
        this.parts = parts;
        this.context = parts.context();
        this.store = parts.store();
        this.scrubber = new Scrubber(context, store.packs());
        this.recheck = new MirrorRecheck(parts, zones -> visitWithin(zones, 0));
        this.schedule = new Schedule(context);
        this.statuses = new StatusTable(context.executor());
        context.repairs().subscribe(this::retryUndelivered);
    }

    /**
     * Sets who tells followers of changed labels. It is given the zone after each visit, and again before a change of labels is answered,
     * because the node may be stopped right after that. It may block.
     */
    public void announceWith(Consumer<Bytes32> next) {
        announcer = Optional.of(next);
    }

    /** This is called once, when the node starts. */
    public void start() {
        store.listed()
                .forEach(zone -> store.latest(zone).ifPresent(owned -> {
                    boolean staged = store.staged(zone).isPresent();
                    if (!staged) {
                        parts.reviewHosting(owned, false);
                        inferDelivery(owned);
                    }
                    statuses.start(zone, parts.factsOf(owned, staged).status(0, List.of()));
                }));
        context.executor().execute(parts.tickets()::connect);
        visitAllWithin(30 * Intervals.SECOND);
    }

    /** An identity export holds no {@link DeliveredHeads}, and a full disk can lose one. The last visit may still show that other nodes have the head. */
    private void inferDelivery(OwnedZone zone) {
        if (parts.deliveries().of(zone.hash()).isEmpty()
                && (zone.mirrored().isPresent()
                        || parts.settled()
                                .find(zone)
                                .filter(it -> it.directories() > 1)
                                .isPresent())) {
            parts.deliveries().record(zone, zone.published());
        }
    }

    public void visitAllWithin(long millis) {
        visitWithin(store.listed(), millis);
    }

    /** Each further zone adds a second, so that the visits are spread out. */
    private void visitWithin(Collection<Bytes32> zones, long millis) {
        zones.forEach(zone -> schedule.wake(zone, context.jitter(millis + (zones.size() - 1) * Intervals.SECOND)));
    }

    /** Checks that a mirror still has the copies that it is counted for. It blocks. */
    public void doubt(NodeId mirror) {
        recheck.doubt(mirror);
    }

    public StatusTable statuses() {
        return statuses;
    }

    public Exposure exposure(Bytes32 zone) {
        return Exposure.of(
                parts.network(), !parts.tickets().isolationOf(zone).direct().isEmpty());
    }

    /** Returns whether the zone has a change of its labels that no other node is known to have. */
    public boolean hasUndeliveredLabels(OwnedZone zone) {
        return parts.factsOf(zone, false).hasUndeliveredLabels();
    }

    /**
     * Waits for the visit after a change of labels. If that visit reaches nobody although the node has a link, this tries
     * again for a while, because a peer becomes a directory only some seconds after its link is made.
     */
    public void awaitLabelsDelivered(Bytes32 zone) {
        statuses.awaitPlaced(zone);
        long endMillis = context.steadyMillis() + DELIVERY_WAIT_MILLIS;
        while (statuses.of(zone).has(OwnerWarning.Kind.LABELS_UNDELIVERED)
                && !parts.network().isOffline()
                && heldBack(zone).isEmpty()
                && context.steadyMillis() < endMillis) {
            schedule.retryIn(zone, Intervals.SECOND);
            context.executor().newMailbox().take(Intervals.SECOND / 2);
        }
        announcer.ifPresent(it -> it.accept(zone));
    }

    public Optional<DeliveredHeads.Delivered> delivered(Bytes32 zone) {
        return parts.deliveries().of(zone);
    }

    /** Returns why routing lets this zone's owner reach no other node. */
    public Optional<String> heldBack(Bytes32 zone) {
        return parts.network().heldBack(parts.tickets().isolationOf(zone));
    }

    public Route route(Bytes32 zone) {
        return parts.network().route(parts.tickets().isolationOf(zone));
    }

    public void tick() {
        if (context.clock().isConfirmed()) {
            List.copyOf(awaitingClock).stream().filter(awaitingClock::remove).forEach(zone -> schedule.wake(zone, 0));
        }
        schedule.runDue(zone -> {
            long delayMillis = visit(zone);
            announcer.ifPresent(it -> context.executor().execute(() -> it.accept(zone)));
            return delayMillis;
        });
    }

    /** A rollback that was made without a connection must not wait for a pause that has grown to minutes. */
    private void retryUndelivered() {
        List<Bytes32> zones = store.zones().stream()
                .filter(it -> statuses.of(it).has(OwnerWarning.Kind.LABELS_UNDELIVERED)
                        || statuses.of(it).has(OwnerWarning.Kind.RENEWAL_UNDELIVERED)
                        || statuses.of(it).has(OwnerWarning.Kind.UPDATE_WAITS))
                .toList();
        zones.forEach(zone -> schedule.retryIn(zone, context.jitter((zones.size() + 2) * Intervals.SECOND)));
    }

    public boolean awaitsClock() {
        return !awaitingClock.isEmpty();
    }

    /** Stops any visit that is running, and starts one that places the zone's stored version. */
    void changed(Bytes32 zone) {
        statuses.begin(zone);
        visitNow(zone);
    }

    /** Stores a share that can still be cancelled, and returns the action that tries to cancel it. {@link #visitNow} places it. */
    BooleanSupplier stage(StagedShare share) {
        Bytes32 zone = share.zone();
        StatusTable.Change change = store.atomically(() -> {
            store.stage(share);
            return statuses.begin(zone);
        });
        return () -> cancel(zone, change);
    }

    /** Any later change of the zone has committed the share first, so only the current change can be cancelled. */
    private boolean cancel(Bytes32 zone, StatusTable.Change change) {
        boolean discarded = store.atomically(() -> {
            boolean inTime = statuses.isCurrent(zone, change) && store.discard(zone);
            if (inTime) {
                statuses.cancel(zone, change);
            }
            return inTime;
        });
        if (discarded) {
            visitNow(zone);
        }
        return discarded;
    }

    void visitNow(Bytes32 zone) {
        schedule.wake(zone, 0);
        tick();
    }

    /** Returns the delay until the zone's next visit. */
    private long visit(Bytes32 zone) {
        Optional<OwnerVisit> visit = store.atomically(
                () -> store.latest(zone).map(owned -> new OwnerVisit(parts, statuses, scrubber, recheck, owned)));
        boolean clockWasConfirmed = context.clock().isConfirmed();
        return switch (visit.map(OwnerVisit::run).orElseGet(OwnerEffect.Forget::new)) {
            case OwnerEffect.Forget _ -> store.isDamaged(zone) ? Schedule.NEVER : forget(zone);
            case OwnerEffect.Finish end -> {
                if (store.find(zone).flatMap(parts.settled()::find).isPresent()) {
                    parts.network().release(parts.tickets().isolationOf(zone));
                }
                if (!clockWasConfirmed && end.needsClock()) {
                    awaitingClock.add(zone);
                }
                yield Math.min(
                        schedule.delayAfter(zone, end.complete(), end.usualDelayMillis()), end.latestDelayMillis());
            }
        };
    }

    private long forget(Bytes32 zone) {
        store.remove(zone);
        parts.hosting().stop(zone);
        parts.tickets().forget(zone);
        parts.settled().remove(zone);
        parts.deliveries().remove(zone);
        statuses.remove(zone);
        scrubber.forget(zone);
        return Schedule.NEVER;
    }
}
