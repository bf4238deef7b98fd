package org.nonos.mesh.gateway.zone.owner;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.nonos.mesh.gateway.zone.ZoneFailure;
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

    synchronized void begin(Bytes32 zone, ZoneStatus status) {
        changes.put(zone, new Change(status));
    }

    synchronized Change current(Bytes32 zone) {
        return changes.computeIfAbsent(zone, _ -> new Change(ZoneStatus.placing(0, 0)));
    }

    /** Returns whether the change is still the last. */
    synchronized boolean report(Bytes32 zone, Change change, ZoneStatus status) {
        change.status = status;
        notifyAll();
        return change.equals(changes.get(zone));
    }

    synchronized void remove(Bytes32 zone) {
        changes.remove(zone);
        notifyAll();
    }

    public synchronized ZoneStatus of(Bytes32 zone) {
        Change change = changes.get(zone);
        return change == null ? ZoneStatus.placing(0, 0) : change.status;
    }

    public synchronized long count(Predicate<ZoneStatus> test) {
        return changes.values().stream().map(it -> it.status).filter(test).count();
    }

    /** Blocks until mirrors and directories have been asked to take the last change. */
    public synchronized void awaitPlaced(Bytes32 zone) {
        try {
            while (changes.containsKey(zone) && of(zone).state() == ZoneStatus.State.PLACING) {
                wait();
            }
        } catch (InterruptedException e) {
            throw ZoneFailure.interrupted();
        }
    }
}
