package org.nonos.mesh.state.fetch;

import java.util.BitSet;
import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;

/**
 * Remembers the generations that a fetch got from a busy holder and has not yet seen at any other member. A node with a
 * slow uplink would otherwise take its full share from the holder, and the whole crowd would then wait for that node.
 * This is the rule of BitTorrent's super-seeding (BEP 16), but the receiver applies it.
 */
final class UnspreadGenerations {

    /** A generation normally reaches another member, and shows in that member's bitmap, within this time. */
    private static final long SPREAD_MILLIS = 2_000;

    /** A fetch holds back only if a member has delivered within this time, so that the holder never stands idle for long. */
    private static final long SUPPLIED_MILLIS = 1_000;

    private static final int MAX_GENERATIONS = 64;

    private final Map<Integer, Long> receivedAtMillis = new BoundedMap<>(MAX_GENERATIONS);
    private long suppliedUntilMillis = Long.MIN_VALUE;

    void cameFromBusyHolder(int generation, long nowMillis) {
        receivedAtMillis.put(generation, nowMillis);
    }

    void cameFromMember(long nowMillis) {
        suppliedUntilMillis = nowMillis + SUPPLIED_MILLIS;
    }

    void seenAtMember(BitSet generations) {
        receivedAtMillis.keySet().removeIf(generations::get);
    }

    /** Returns whether the fetch should leave new generations to members that pass them on faster. */
    boolean holdsBack(long nowMillis) {
        return nowMillis < suppliedUntilMillis
                && receivedAtMillis.values().stream().anyMatch(at -> nowMillis - at > SPREAD_MILLIS);
    }
}
