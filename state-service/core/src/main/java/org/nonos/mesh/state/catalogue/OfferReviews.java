package org.nonos.mesh.state.catalogue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Capsules whose holder record of this node may no longer say what the node serves, each with the cycle from which it is to be
 * corrected. Bounded by the capsules that are held or have such a record.
 */
public final class OfferReviews {

    private final Map<Bytes32, Long> fromCycle = new LinkedHashMap<>();

    void add(Bytes32 capsuleId) {
        fromCycle.putIfAbsent(capsuleId, 0L);
    }

    public void postpone(Bytes32 capsuleId, long cycle) {
        fromCycle.replace(capsuleId, cycle);
    }

    public void remove(Bytes32 capsuleId) {
        fromCycle.remove(capsuleId);
    }

    public List<Bytes32> due(long cycle, int max) {
        return fromCycle.entrySet().stream()
                .filter(entry -> entry.getValue() <= cycle)
                .limit(max)
                .map(Map.Entry::getKey)
                .toList();
    }
}
