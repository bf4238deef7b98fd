package org.nonos.mesh.gateway.event;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.gateway.event.SendOutcome.Earlier;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Remembers the idempotency keys of this node's operator events. A key is committed with its event, so no crash leaves the outcome unknown. */
public final class SentKeys {
    public static final long LIFETIME_MILLIS = Duration.ofDays(1).toMillis();
    public static final int MAX_KEYS = 65_536;

    /** A row maps a key to {@code event id 32 | the event's time i64}. */
    private static final String EVENTS = "sent_keys";

    /** A row maps {@code journal id i64 | key 32} to the time at which the key was stored, so that the oldest key comes first. */
    private static final String AGES = "sent_key_ages";

    /** The loop's queue holds this many inputs, so no more events than this can wait for their batch to be signed. */
    private static final int MAX_UNCOMMITTED = 16_384;

    private static final int TRIM_ROWS = 256;

    private final Journal journal;
    private final Rows rows;

    /** The store shows a key only after its commit, which a retry can overtake. */
    private final Map<Bytes32, Earlier> newest = new NewestMap<>(MAX_UNCOMMITTED);

    private byte[] trimmedKey = {};
    private int count;

    SentKeys(Journal journal, Rows rows) {
        this.journal = journal;
        this.rows = rows;
        Journal.forEachRow(rows, AGES, _ -> count++);
    }

    /** Returns the event that was admitted with the same key. */
    Optional<Earlier> find(Bytes32 key) {
        return Optional.ofNullable(newest.get(key))
                .or(() -> rows.get(EVENTS, key.toArray())
                        .map(ByteReader::new)
                        .map(in -> new Earlier(in.bytes32(), in.i64())));
    }

    void admitted(EventInput.Send send) {
        send.key()
                .ifPresent(key -> newest.put(
                        key, new Earlier(send.event().id(), send.event().atMillis())));
    }

    /** Adds the key to the writes that store the event's batch. */
    void store(EventInput.Send send, Step step) {
        send.key().ifPresent(key -> {
            byte[] event = new ByteWriter()
                    .bytes32(send.event().id())
                    .i64(send.event().atMillis())
                    .toArray();
            byte[] place = new ByteWriter().i64(journal.lastId()).bytes32(key).toArray();
            step.writes().add(Write.put(EVENTS, key.toArray(), event));
            step.writes().add(Write.put(AGES, place, Journal.keyOf(step.wallMillis())));
            count++;
        });
    }

    /** Forgets the keys that are older than a day, and the oldest of too many. */
    void trim(List<Write> writes) {
        while (count > 0) {
            List<Write> oldest = rows.after(AGES, trimmedKey, count > MAX_KEYS ? TRIM_ROWS : 1);
            for (Write row : oldest) {
                long ageMillis = journal.clock().ageMillis(Journal.idOf(row.key()), Journal.idOf(Journal.valueOf(row)));
                if (count <= MAX_KEYS && ageMillis < LIFETIME_MILLIS) {
                    return;
                }
                byte[] key = Arrays.copyOfRange(row.key(), Long.BYTES, row.key().length);
                writes.add(Write.delete(AGES, row.key()));
                writes.add(Write.delete(EVENTS, key));
                newest.remove(Bytes32.of(key));
                trimmedKey = row.key();
                count--;
            }
            if (oldest.isEmpty()) {
                return;
            }
        }
    }
}
