package org.nonos.mesh.gateway.event;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;

/**
 * Gives readers a gap for batches that a peer has evicted before this node could fetch them. A peer's word is not verified, so it never
 * keeps this node from fetching those batches elsewhere.
 */
final class MissedFeeds {
    /** A row says up to which batch the readers have been told, so that each loss is one gap. */
    private static final String TABLE = "missed_feeds";

    private final Journal journal;
    private final SequencedMap<FeedId, Long> toldUpTo = new LinkedHashMap<>();

    MissedFeeds(Journal journal, Rows rows) {
        this.journal = journal;
        rows.after(TABLE, new byte[0], Integer.MAX_VALUE)
                .forEach(row ->
                        toldUpTo.put(FeedId.read(new ByteReader(row.key())), Journal.idOf(Journal.valueOf(row))));
    }

    void missed(FeedId feed, long upTo, List<Write> writes) {
        if (upTo <= toldUpTo.getOrDefault(feed, 0L)) {
            return;
        }
        journal.missed(List.of(Journal.subjectOfTopic(feed.topic().type())));
        toldUpTo.putLast(feed, upTo);
        writes.add(Write.put(TABLE, feed.key(), Journal.keyOf(upTo)));
        if (toldUpTo.size() > EventLimits.MAX_FEEDS) {
            writes.add(Write.delete(TABLE, toldUpTo.pollFirstEntry().getKey().key()));
        }
    }
}
