package org.nonos.mesh.state.intake;

import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Remembers the capsules whose manifest has come by gossip or reconciliation, but whose holder record has not. Every node hears of these
 * capsules, so asking about them reveals no reads.
 */
public final class HolderlessCapsules {
    static final int MAX_CAPSULES = 16_384;

    /** Gossip usually brings the holder record within this time. */
    private static final long WAIT_MILLIS = 5_000;

    private static final int MAX_ATTEMPTS = 6;

    private record Wait(int attempts, long dueMillis) {}

    /** All entries wait equally long, so the first is the next that is due. */
    private final Map<Bytes32, Wait> waiting = new NewestMap<>(MAX_CAPSULES);

    void add(Bytes32 capsuleId, long nowMillis) {
        waiting.putIfAbsent(capsuleId, new Wait(0, nowMillis + WAIT_MILLIS));
    }

    void remove(Bytes32 capsuleId) {
        waiting.remove(capsuleId);
    }

    public long dueMillis() {
        return waiting.isEmpty()
                ? Long.MAX_VALUE
                : waiting.values().iterator().next().dueMillis();
    }

    /** Returns the capsules to ask about now. They wait again, unless this is their last attempt. */
    public List<Bytes32> takeDue(int max, long nowMillis) {
        List<Map.Entry<Bytes32, Wait>> due = waiting.entrySet().stream()
                .takeWhile(entry -> entry.getValue().dueMillis() <= nowMillis)
                .limit(max)
                .map(entry -> Map.entry(entry.getKey(), entry.getValue()))
                .toList();
        for (Map.Entry<Bytes32, Wait> entry : due) {
            waiting.remove(entry.getKey());
            int attempts = entry.getValue().attempts() + 1;
            if (attempts < MAX_ATTEMPTS) {
                waiting.put(entry.getKey(), new Wait(attempts, nowMillis + WAIT_MILLIS));
            }
        }
        return due.stream().map(Map.Entry::getKey).toList();
    }
}
