package org.nonos.mesh.gossip;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Accepted items whose bytes are still at hand: for announcements, for pulls, and for a joining peer to catch up with. */
final class RecentItems {

    /** A slow member pulls up to this late, and would blame this node for an item that is gone. */
    private static final long MEMBER_LAG_MILLIS = 60_000;

    private final GossipLimits limits;
    private final TrustView trust;
    private final List<ArrayDeque<TrackedItem>> lanes = new ArrayList<>();
    private final Map<Long, TrackedItem> bySalted = new HashMap<>();
    private final long[] bytes = new long[WeightedLanes.LANES];
    private long sequence;

    RecentItems(GossipLimits limits, TrustView trust) {
        this.trust = trust;
        this.limits = limits;
        for (int lane = 0; lane < WeightedLanes.LANES; lane++) {
            lanes.add(new ArrayDeque<>());
        }
    }

    void add(TrackedItem item, long nowMillis) {
        int lane = item.lane();
        item.acceptedMillis = nowMillis;
        item.sequence = ++sequence;
        lanes.get(lane).addLast(item);
        bySalted.put(item.salted, item);
        bytes[lane] += item.bytes();
        while (hasTooMany(lanes.get(lane), nowMillis) || bytes[lane] > limits.recentBytesPerLane()) {
            removeEldest(lane);
        }
    }

    private boolean hasTooMany(ArrayDeque<TrackedItem> lane, long nowMillis) {
        if (lane.size() <= limits.keptPerLane()) {
            return false;
        }
        return !trust.isClosed()
                || lane.size() > limits.seenPerLane()
                || nowMillis - lane.getFirst().acceptedMillis >= MEMBER_LAG_MILLIS;
    }

    /** By its id under our own salt. */
    Optional<TrackedItem> find(long salted) {
        return Optional.ofNullable(bySalted.get(salted));
    }

    /** The number of the newest item; 0 before the first. */
    long sequence() {
        return sequence;
    }

    /** The newest items with a number above {@code after}: lane by lane, oldest first. */
    List<TrackedItem> since(long after, int maxPerLane) {
        List<TrackedItem> items = new ArrayList<>();
        for (int lane = lanes.size() - 1; lane >= 0; lane--) {
            Iterator<TrackedItem> newest = lanes.get(lane).descendingIterator();
            for (int taken = 0; taken < maxPerLane && newest.hasNext(); taken++) {
                TrackedItem item = newest.next();
                if (item.sequence <= after) {
                    break;
                }
                items.add(item);
            }
        }
        Collections.reverse(items);
        return items;
    }

    /** Those that a new peer is told of: their time counts from when they came into the mesh. */
    List<TrackedItem> toCatchUp(int maxPerLane, long nowMillis) {
        List<TrackedItem> items = since(0, maxPerLane);
        items.removeIf(item -> item.isOld() && 60_000L * item.ageMinutes(nowMillis) >= limits.recentMillis());
        return items;
    }

    void clearSlot(int slot) {
        lanes.forEach(lane -> lane.forEach(item -> item.knownBy.clear(slot)));
    }

    void expire(long nowMillis) {
        for (int lane = 0; lane < lanes.size(); lane++) {
            while (!lanes.get(lane).isEmpty()
                    && lanes.get(lane).getFirst().acceptedMillis + limits.recentMillis() <= nowMillis) {
                removeEldest(lane);
            }
        }
    }

    int count() {
        return bySalted.size();
    }

    long bytes() {
        return bytes[0] + bytes[1] + bytes[2] + bytes[3];
    }

    private void removeEldest(int lane) {
        TrackedItem eldest = lanes.get(lane).removeFirst();
        bytes[lane] -= eldest.bytes();
        bySalted.remove(eldest.salted, eldest);
    }
}
