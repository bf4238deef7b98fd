package org.nonos.mesh.gossip;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Items that are not accepted yet, charged to the peer that brought them first, or to this node. */
final class PendingItems {

    private final GossipLimits limits;
    private final KnownIds known;
    private final ToIntFunction<GossipItem> costUnits;
    private final LinkedHashMap<Bytes32, TrackedItem> items = new LinkedHashMap<>();
    private long bytes;
    private int ownCount;
    private long ownBytes;

    PendingItems(GossipLimits limits, KnownIds known, ToIntFunction<GossipItem> costUnits) {
        this.known = known;
        this.costUnits = costUnits;
        this.limits = limits;
    }

    boolean hasRoom(@Nullable PeerState source, int itemBytes) {
        int count = source == null ? ownCount : source.pendingCount;
        long held = source == null ? ownBytes : source.pendingBytes;
        return count < limits.pendingPerPeer()
                && held + itemBytes <= limits.pendingBytesPerPeer()
                && bytes + itemBytes <= limits.pendingBytes();
    }

    /** For what {@link ReservedRate} admits: twice a peer's room, and a quarter more in all. */
    boolean hasReservedRoom(PeerState source, int itemBytes) {
        return source.pendingCount < 2L * limits.pendingPerPeer()
                && source.pendingBytes + itemBytes <= 2L * limits.pendingBytesPerPeer()
                && bytes + itemBytes - limits.pendingBytes() <= limits.pendingBytes() / 4;
    }

    int costUnits(GossipItem item) {
        return costUnits.applyAsInt(item);
    }

    TrackedItem track(GossipItem item, Bytes32 id, long salted, long heardMillis, @Nullable PeerState source) {
        TrackedItem tracked = new TrackedItem(item, id, salted, heardMillis, costUnits(item), source);
        items.put(id, tracked);
        charge(tracked, 1);
        known.addPending(tracked);
        return tracked;
    }

    TrackedItem trackSlowProof(GossipItem item, Bytes32 id, long salted, long heardMillis, PeerState source) {
        TrackedItem tracked = track(item, id, salted, heardMillis, source);
        tracked.slowProof = true;
        source.pendingSlowProofs++;
        return tracked;
    }

    /** As if it had never come. */
    void drop(TrackedItem item) {
        remove(item);
        known.forget(item);
        item.phase = TrackedItem.Phase.DROPPED;
    }

    void linkDown(PeerState peer) {
        if (peer.pendingCount > 0) {
            notBegun(item -> item.bringers.equals(List.of(peer))).forEach(this::drop);
        }
    }

    Optional<TrackedItem> find(Bytes32 id) {
        return Optional.ofNullable(items.get(id));
    }

    void remove(TrackedItem item) {
        if (items.remove(item.id, item)) {
            charge(item, -1);
        }
    }

    /** The items like this that peers brought and that nobody has begun to verify. */
    List<TrackedItem> notBegun(Predicate<TrackedItem> like) {
        return items.values().stream()
                .filter(TrackedItem::awaitsVerification)
                .filter(item -> item.publishers.isEmpty())
                .filter(like)
                .toList();
    }

    void clearSlot(int slot) {
        items.values().forEach(item -> item.knownBy.clear(slot));
    }

    int count() {
        return items.size();
    }

    int queuedReceipts() {
        return (int) items.values().stream()
                .filter(item -> item.costUnits > 0 && item.phase == TrackedItem.Phase.QUEUED)
                .count();
    }

    long bytes() {
        return bytes;
    }

    private void charge(TrackedItem item, int sign) {
        long change = (long) sign * item.bytes();
        bytes += change;
        PeerState source = item.source;
        if (source == null) {
            ownCount += sign;
            ownBytes += change;
        } else {
            source.pendingCount += sign;
            source.pendingSlowProofs += item.slowProof ? sign : 0;
            source.pendingBytes += change;
        }
    }
}
