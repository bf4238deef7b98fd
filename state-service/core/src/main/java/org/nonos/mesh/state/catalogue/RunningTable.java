package org.nonos.mesh.state.catalogue;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.tree.PrefixTree;

/** The capsules that the local runtime says it runs, and the tree over those that are not hidden. */
public final class RunningTable {

    private final int most;
    private final TreeMap<Bytes32, Running> capsules = new TreeMap<>();
    private final PrefixTree tree = new PrefixTree("running");

    private Bytes32 secret = Bytes32.ZERO;

    RunningTable(int most) {
        this.most = most;
    }

    /** Sets the key of the tree's values, before any capsule is added. Peers see the root, and could otherwise confirm a guess. */
    public void keyWith(Bytes32 nodeSecret) {
        secret = nodeSecret;
    }

    /** False when there are too many. */
    public boolean add(Running capsule, List<Write> writes) {
        if (!capsules.containsKey(capsule.capsuleId()) && capsules.size() >= most) {
            return false;
        }
        Running before = capsules.get(capsule.capsuleId());
        if (before != null && before.hidden() != capsule.hidden()) {
            remove(capsule.capsuleId(), writes);
        }
        capsules.put(capsule.capsuleId(), capsule);
        if (!capsule.hidden()) {
            tree.put(
                    capsule.capsuleId(),
                    Hashes.domain(
                            "running-entry",
                            secret.toArray(),
                            capsule.capsuleId().toArray(),
                            capsule.digest().toArray()));
        }
        writes.add(Tables.running(capsule));
        if (capsule.hasLease()) {
            writes.add(Tables.lease(capsule));
        } else if (before != null && before.hasLease()) {
            writes.add(Tables.noLease(capsule.capsuleId()));
        }
        return true;
    }

    /** What was running; null where nothing was. */
    public @Nullable Running remove(Bytes32 capsuleId, List<Write> writes) {
        Running stopped = capsules.remove(capsuleId);
        if (stopped != null) {
            if (!stopped.hidden()) {
                tree.remove(capsuleId);
            }
            writes.add(Tables.notRunning(stopped));
            if (stopped.hasLease()) {
                writes.add(Tables.noLease(capsuleId));
            }
        }
        return stopped;
    }

    public Optional<Running> find(Bytes32 capsuleId) {
        return Optional.ofNullable(capsules.get(capsuleId));
    }

    /** Takes back a stored lease, and returns whether its capsule is in the table. */
    public boolean restoreLease(Bytes32 capsuleId, long expiresAtMillis) {
        return capsules.computeIfPresent(capsuleId, (_, it) -> it.leasedUntil(expiresAtMillis)) != null;
    }

    public boolean contains(Bytes32 capsuleId) {
        return capsules.containsKey(capsuleId);
    }

    public Collection<Running> all() {
        return capsules.values();
    }

    Bytes32 root() {
        return tree.root();
    }

    long changes() {
        return tree.changes();
    }
}
