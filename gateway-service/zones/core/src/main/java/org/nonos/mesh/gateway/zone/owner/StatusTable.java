package org.nonos.mesh.gateway.zone.owner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.nonos.mesh.gateway.zone.Mailbox;
import org.nonos.mesh.gateway.zone.ZoneExecutor;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The status of each owned zone. What a visit reports counts only if the zone has not been changed since the visit began. */
public final class StatusTable {

    /** Compared by identity: each change of a zone makes a new one. */
    static final class Change {
        private ZoneStatus status;

        private Change(ZoneStatus status) {
            this.status = status;
        }
    }

    private final Map<Bytes32, Change> changes = new HashMap<>();
    private final List<Mailbox<Bytes32>> waiting = new ArrayList<>();
    private final ZoneExecutor executor;

    StatusTable(ZoneExecutor executor) {
        this.executor = executor;
    }

    synchronized void begin(Bytes32 zone, ZoneStatus status) {
        changes.put(zone, new Change(status));
    }

    synchronized Change current(Bytes32 zone) {
        return changes.computeIfAbsent(zone, _ -> new Change(ZoneStatus.placing(0, 0)));
    }

    /** Returns whether the change is still the last. */
    synchronized boolean report(Bytes32 zone, Change change, ZoneStatus status) {
        change.status = status;
        announce(zone);
        return change.equals(changes.get(zone));
    }

    synchronized void remove(Bytes32 zone) {
        changes.remove(zone);
        announce(zone);
    }

    public synchronized ZoneStatus of(Bytes32 zone) {
        Change change = changes.get(zone);
        return change == null ? ZoneStatus.placing(0, 0) : change.status;
    }

    public synchronized long count(Predicate<ZoneStatus> test) {
        return changes.values().stream().map(it -> it.status).filter(test).count();
    }

    /** Blocks until mirrors and directories have been asked to take the last change. */
    public void awaitPlaced(Bytes32 zone) {
        Mailbox<Bytes32> reports = executor.newMailbox();
        while (subscribeIfPlacing(zone, reports)) {
            reports.take();
        }
    }

    private synchronized boolean subscribeIfPlacing(Bytes32 zone, Mailbox<Bytes32> reports) {
        return changes.containsKey(zone) && of(zone).state() == ZoneStatus.State.PLACING && waiting.add(reports);
    }

    private void announce(Bytes32 zone) {
        waiting.forEach(it -> it.put(zone));
        waiting.clear();
    }
}
