package org.nonos.mesh.state.catalogue;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Content that somebody needs now, and that is therefore not evicted. Times are of the steady clock; nothing here is stored. */
public final class ContentLeases {

    /** A client that waited for a fetch has so long to begin reading. */
    public static final long PICKUP_MILLIS = 10_000;

    /** A far node counts as reading for so long after its last request. */
    public static final long SERVING_MILLIS = 15_000;

    private static final int MAX_ENTRIES = 16_384;

    private final Map<Long, Bytes32> open = new HashMap<>();
    private final Map<Bytes32, Pickup> pickups = new BoundedMap<>(MAX_ENTRIES);
    private final Map<Bytes32, Long> servedUntilMillis = new BoundedMap<>(MAX_ENTRIES);

    /** @param clients how many have asked for the capsule and not read it yet */
    private record Pickup(int clients, long untilMillis) {}

    /** A local reader begins; false where there are too many. */
    public boolean open(long lease, Bytes32 capsuleId) {
        if (open.size() >= MAX_ENTRIES) {
            return false;
        }
        open.put(lease, capsuleId);
        return true;
    }

    /**
     * Returns the capsule that was leased.
     *
     * @param delivered whether the reader got all of the content, and so will not come back for it
     */
    public Optional<Bytes32> close(long lease, boolean delivered) {
        Bytes32 capsuleId = open.remove(lease);
        if (capsuleId != null && delivered) {
            pickups.computeIfPresent(
                    capsuleId, (_, it) -> it.clients() == 1 ? null : new Pickup(it.clients() - 1, it.untilMillis()));
        }
        return Optional.ofNullable(capsuleId);
    }

    /** So many clients learn now that the capsule is here. */
    public void awaitPickup(Bytes32 capsuleId, int clients, long nowMillis) {
        pickups.put(capsuleId, new Pickup(expectedClients(capsuleId, nowMillis) + clients, nowMillis + PICKUP_MILLIS));
    }

    private int expectedClients(Bytes32 capsuleId, long nowMillis) {
        Pickup pickup = pickups.get(capsuleId);
        return pickup == null || nowMillis >= pickup.untilMillis() ? 0 : pickup.clients();
    }

    public void served(Bytes32 capsuleId, long nowMillis) {
        servedUntilMillis.put(capsuleId, nowMillis + SERVING_MILLIS);
    }

    /** Tells the capsules that are leased at this moment. */
    public Predicate<Bytes32> at(long nowMillis) {
        return locallyAt(nowMillis).or(id -> nowMillis < servedUntilMillis.getOrDefault(id, Long.MIN_VALUE));
    }

    /** Tells the capsules that a client of this node reads or is about to read. */
    public Predicate<Bytes32> locallyAt(long nowMillis) {
        Set<Bytes32> read = Set.copyOf(open.values());
        return id -> read.contains(id) || expectedClients(id, nowMillis) > 0;
    }
}
