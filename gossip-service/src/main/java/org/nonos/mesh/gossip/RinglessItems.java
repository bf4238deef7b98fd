package org.nonos.mesh.gossip;

import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.gossip.GossipItem;

/**
 * The last receipts and slashing records that one peer brought, and whose ring or ceremony key this node did not know. A
 * ring and the receipts made with it spread at the same time, so the ring often is here a moment later; the peer would
 * not send them again. Its other items are not held up, and when the peer goes, so do these.
 */
final class RinglessItems {

    /** At most twice 170 kB of a peer, if all are slashing records. */
    static final int MAX_ITEMS = 32;

    /** Later, others have forgotten the item's id, and it would go round the mesh again. Reconciliation brings it then. */
    static final long KEPT_MILLIS = 600_000;

    private final Map<GossipItem, Long> sinceMillis = new NewestMap<>(MAX_ITEMS);

    /** Those that were tried again last: one that still lacks its ring comes back with its age. */
    private Map<GossipItem, Long> tried = Map.of();

    /** An item that is kept is not kept twice; for a new one the oldest leaves. */
    void keep(GossipItem item, long nowMillis) {
        sinceMillis.putIfAbsent(item, tried.getOrDefault(item, nowMillis));
    }

    List<GossipItem> takeAll(long nowMillis) {
        sinceMillis.values().removeIf(since -> nowMillis - since >= KEPT_MILLIS);
        List<GossipItem> all = List.copyOf(sinceMillis.keySet());
        tried = Map.copyOf(sinceMillis);
        sinceMillis.clear();
        return all;
    }
}
