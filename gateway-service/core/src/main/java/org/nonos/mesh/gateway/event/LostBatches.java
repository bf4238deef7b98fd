package org.nonos.mesh.gateway.event;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.nonos.mesh.gateway.event.BatchRows.Entry;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;

/**
 * Remembers where the batches stood that a damaged store has lost. A batch that a peer brings back takes its old ids, so that no reader gets
 * it twice or after later events of its topic.
 */
final class LostBatches {
    /** The rows have the form of {@link BatchRows#INDEX}. */
    private static final String TABLE = "lost_batches";

    /** A journal of the default size has fewer batches. */
    private static final int MAX_BATCHES = 16_384;

    private record Name(FeedId feed, long number) {}

    private final SequencedMap<Name, Entry> places = new LinkedHashMap<>();

    LostBatches(Rows rows) {
        rows.after(TABLE, new byte[0], Integer.MAX_VALUE).stream()
                .map(Entry::ofRow)
                .forEach(entry -> places.put(new Name(entry.feed(), entry.number()), entry));
    }

    void add(Entry entry, List<Write> writes) {
        places.put(new Name(entry.feed(), entry.number()), entry);
        writes.add(entry.rowIn(TABLE));
        if (places.size() > MAX_BATCHES) {
            delete(places.pollFirstEntry().getValue(), writes);
        }
    }

    /** Returns the old place of a batch, and forgets it. An issuer may have signed two batches with one number, so the size must fit. */
    Optional<Entry> take(EventBatch.Verified batch, List<Write> writes) {
        Optional<Entry> place = Optional.ofNullable(
                places.remove(new Name(batch.batch().feed(), batch.batch().number())));
        place.ifPresent(entry -> delete(entry, writes));
        return place.filter(entry -> entry.equals(Entry.of(entry.lastId(), batch, entry.bornAtMillis())));
    }

    private static void delete(Entry entry, List<Write> writes) {
        writes.add(Write.delete(TABLE, Journal.keyOf(entry.lastId())));
    }
}
