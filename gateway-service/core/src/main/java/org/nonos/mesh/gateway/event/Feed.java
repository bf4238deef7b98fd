package org.nonos.mesh.gateway.event;

import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.gateway.event.EventMessage.Span;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Lists the batches that this node keeps of one feed. */
final class Feed {
    final FeedId id;
    final NavigableMap<Long, BatchRows.Entry> batches = new TreeMap<>();
    /** Batches up to this number are not fetched again, because one of them has been evicted. */
    long evictedUpTo;
    /** A peer has stored the batches up to this number. Only this node's own feeds track that. */
    long deliveredUpTo;

    Feed(FeedId id) {
        this.id = id;
    }

    static Feed ofRow(Write row) {
        Feed feed = new Feed(FeedId.read(new ByteReader(row.key())));
        ByteReader in = new ByteReader(Journal.valueOf(row));
        feed.evictedUpTo = in.u32();
        feed.deliveredUpTo = in.u32();
        return feed;
    }

    byte[] row() {
        return new ByteWriter().u32(evictedUpTo).u32(deliveredUpTo).toArray();
    }

    BatchRows.Entry oldest() {
        return batches.firstEntry().getValue();
    }

    long highest() {
        return batches.isEmpty() ? evictedUpTo : batches.lastKey();
    }

    /** Returns the first run of numbers within the offer that this node lacks. */
    Optional<Span> lacking(Span offer) {
        long first = Math.max(offer.first(), evictedUpTo + 1);
        while (first <= offer.last() && batches.containsKey(first)) {
            first++;
        }
        Long nextHeld = batches.ceilingKey(first);
        long last = nextHeld == null ? offer.last() : Math.min(offer.last(), nextHeld - 1);
        return first <= last ? Optional.of(new Span(id, first, last)) : Optional.empty();
    }
}
