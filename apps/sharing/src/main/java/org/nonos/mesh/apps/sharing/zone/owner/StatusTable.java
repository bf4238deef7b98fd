package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneExecutor;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The status of each owned zone. What a visit reports counts only if the zone has not been changed since the visit began. */
public final class StatusTable {
    /** One change of a zone, until the next. Instances are compared by identity. */
    static final class Change {
        private final OwnerCore.Trigger trigger;

        /** A cancellation shows this status again. */
        private final ZoneStatus before;

        private ZoneStatus status;
        private boolean visited;
        private volatile boolean cancelled;

        private Change(OwnerCore.Trigger trigger, ZoneStatus before, ZoneStatus status) {
            this.trigger = trigger;
            this.before = before;
            this.status = status;
        }

        boolean isCancelled() {
            return cancelled;
        }
    }

    private static final ZoneStatus PLACING = ZoneStatus.placing(0, 0);

    private final Map<Bytes32, Change> changes = new HashMap<>();
    private final List<Mailbox<Bytes32>> waiting = new ArrayList<>();
    private final ZoneExecutor executor;

    StatusTable(ZoneExecutor executor) {
        this.executor = executor;
    }

    /** Sets the status that a zone has when the node starts. Nobody waits for its first visit. */
    synchronized void start(Bytes32 zone, ZoneStatus status) {
        Change stored = new Change(OwnerCore.Trigger.SCHEDULE, status, status);
        stored.visited = true;
        changes.put(zone, stored);
    }

    synchronized Change begin(Bytes32 zone) {
        Change change = new Change(OwnerCore.Trigger.CHANGE, of(zone), PLACING);
        changes.put(zone, change);
        return change;
    }

    /** The next visit finishes whatever the cancelled share has interrupted. */
    synchronized void cancel(Bytes32 zone, Change change) {
        change.cancelled = true;
        changes.put(zone, new Change(OwnerCore.Trigger.SCHEDULE, change.before, change.before));
    }

    synchronized Change current(Bytes32 zone) {
        return changes.containsKey(zone) ? Objects.requireNonNull(changes.get(zone)) : begin(zone);
    }

    synchronized boolean isCurrent(Bytes32 zone, Change change) {
        return change.equals(changes.get(zone));
    }

    /** Only the first visit after a change is made because of that change. */
    synchronized OwnerCore.Trigger triggerOf(Change change) {
        return change.visited ? OwnerCore.Trigger.SCHEDULE : change.trigger;
    }

    synchronized void progress(Change change, long sentBytes, long totalBytes) {
        change.status = ZoneStatus.placing(sentBytes, totalBytes);
    }

    synchronized void finish(Bytes32 zone, Change change, ZoneStatus status) {
        change.status = status;
        change.visited = true;
        announce(zone);
    }

    /** Removes a warning whose cause a command has removed. */
    synchronized void clear(Bytes32 zone, OwnerWarning.Kind kind) {
        Optional.ofNullable(changes.get(zone))
                .ifPresent(it -> it.status = it.status.without(warning -> warning.kind() == kind));
    }

    /** Removes the warnings about a mirror that the user has given up. A mirror that may still show removed files stays named. */
    public synchronized void forget(NodeId mirror) {
        Set<OwnerWarning> obsolete = Stream.of(
                        OwnerWarning.Kind.MIRROR_ABSENT,
                        OwnerWarning.Kind.MIRROR_FULL,
                        OwnerWarning.Kind.MIRROR_STORAGE_FAILED,
                        OwnerWarning.Kind.MIRROR_REFUSES,
                        OwnerWarning.Kind.KEY_NOT_KEPT)
                .map(kind -> new OwnerWarning(kind, mirror))
                .collect(Collectors.toSet());
        changes.values().forEach(it -> it.status = it.status.without(obsolete::contains));
    }

    synchronized void remove(Bytes32 zone) {
        changes.remove(zone);
        announce(zone);
    }

    public synchronized ZoneStatus of(Bytes32 zone) {
        Change change = changes.get(zone);
        return change == null ? PLACING : change.status;
    }

    public synchronized long count(Predicate<ZoneStatus> test) {
        return changes.values().stream().map(it -> it.status).filter(test).count();
    }

    /** Blocks until mirrors and directories have been asked to take the last change. */
    public void awaitPlaced(Bytes32 zone) {
        Mailbox<Bytes32> reports = executor.newMailbox();
        while (subscribeIfUnvisited(zone, reports)) {
            reports.take();
        }
    }

    private synchronized boolean subscribeIfUnvisited(Bytes32 zone, Mailbox<Bytes32> reports) {
        Change change = changes.get(zone);
        return change != null && !change.visited && waiting.add(reports);
    }

    private void announce(Bytes32 zone) {
        waiting.forEach(it -> it.put(zone));
        waiting.clear();
    }
}
