package org.nonos.mesh.gateway.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.clock.StoreClock;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Numbers all events in one sequence, keeps the node's own activity, and remembers what is lost. The core changes the journal, and readers
 * on other threads look at it.
 *
 * <p>A loss is recorded as the highest id at which something of a subject is missing. It is recorded before the rows are deleted, so a
 * reader that looks at the losses after it has read a page cannot overlook one.
 */
public final class Journal {
    /** This subject stands for all events. The others are types of activity, and those of {@link #subjectOfTopic}. */
    static final String EVERYTHING = "*";
    /** An id up to this subject's one was given by another journal, such as that of a deleted data folder. */
    static final String OTHER_JOURNAL = "<";

    static final String TOPIC_PREFIX = "#";
    static final String ACTIVITY = "activity";
    private static final String LOSSES = "losses";
    private static final String TOTALS = "totals";
    private static final byte[] ONLY_KEY = {0};
    private static final int TOPIC_SUBJECTS = 256;
    private static final int MAX_IN_MEMORY = 4_096;
    /** Events in memory leave no trace of their ids, so each start skips more ids than the previous run can have used. */
    private static final long IDS_PER_RUN = 1L << 32;

    /** A restore skips the ids of this many runs, which the node may have had after the backup. */
    private static final int RUNS_AFTER_BACKUP = 1_024;

    private static final int TRIM_ROWS = 256;
    private static final int MAX_TRIM_PAGES = 64;
    private static final int SCAN_ROWS = 64;

    private final Rows rows;
    private final EventLimits limits;
    private final StoreClock clock;
    private final NavigableMap<Long, Activity> inMemory = new TreeMap<>();
    private final Map<String, Long> losses = new HashMap<>();
    private final Map<String, Long> lostFromMemory = new HashMap<>();
    private final Set<String> unsavedLosses = new HashSet<>();
    private final long firstIdOfRun;
    private long lastId;
    private long storedBytes;
    private long damagedAtMillis;
    private byte[] statePosition = {};
    private byte[] trimmedKey = {};
    private long nextExpiryMillis = Long.MIN_VALUE;

    /**
     * @param lostAtStart are the types whose events the node cannot have recorded while it was stopped
     * @param clockCheck says whether a reading of the clocks is confirmed
     */
    public Journal(
            Rows rows, EventLimits limits, Collection<String> lostAtStart, Predicate<Clocks> clockCheck, Clocks now) {
        this.clock = new StoreClock(rows, clockCheck);
        this.rows = rows;
        this.limits = limits;
        rows.after(LOSSES, new byte[0], Integer.MAX_VALUE)
                .forEach(row -> losses.put(new String(row.key(), UTF_8), idOf(valueOf(row))));
        Optional<ByteReader> totals = rows.get(TOTALS, ONLY_KEY).map(ByteReader::new);
        totals.ifPresent(in -> {
            lastId = in.i64() + IDS_PER_RUN;
            storedBytes = in.i64();
            damagedAtMillis = in.i64();
            statePosition = in.bytes(in.remaining());
        });
        if (totals.isEmpty()) {
            // Damage may have taken only the totals, and the ids of the other rows can be ahead of the clock.
            for (String table : List.of(ACTIVITY, BatchRows.CONTENT, BatchRows.INDEX)) {
                forEachRow(rows, table, row -> lastId = Math.max(lastId, idOf(row.key())));
            }
        }
        lastId = Math.max(lastId, 1_000 * now.wallMillis());
        (totals.isPresent() ? lostAtStart : List.of(OTHER_JOURNAL)).forEach(subject -> lost(subject, lastId));
        firstIdOfRun = lastId + 1;
        clock.turnTo(now, firstIdOfRun);
    }

    /** Returns the clock that gives the age of each event by its id. Only the core may use it. */
    StoreClock clock() {
        return clock;
    }

    /** Takes the time of a step, and returns whether the dates of stored events have changed. */
    boolean turnTo(Clocks now) {
        boolean redated = clock.turnTo(now, lastId() + 1);
        if (redated) {
            nextExpiryMillis = Long.MIN_VALUE;
        }
        return redated;
    }

    /** Topics share a bounded number of subjects, so a reader may be told of another topic's loss. */
    static String subjectOfTopic(String type) {
        return TOPIC_PREFIX + Math.floorMod(type.hashCode(), TOPIC_SUBJECTS);
    }

    /** Gives out that many ids, and returns the last one. */
    synchronized long nextIds(int count) {
        lastId += count;
        return lastId;
    }

    synchronized long lastId() {
        return lastId;
    }

    long firstIdOfRun() {
        return firstIdOfRun;
    }

    /** Returns how far the state layer's events are stored here. */
    public synchronized byte[] statePosition() {
        return statePosition;
    }

    synchronized void moveStatePosition(byte[] position) {
        statePosition = position;
    }

    synchronized void store(Activity activity, List<Write> writes) {
        byte[] row = activity.row();
        storedBytes += row.length;
        writes.add(Write.put(ACTIVITY, keyOf(++lastId), row));
    }

    /** A loss among these events is never stored, because it could tell when hidden activity took place. */
    synchronized void keepInMemory(Activity activity) {
        inMemory.put(++lastId, activity);
        if (inMemory.size() > MAX_IN_MEMORY) {
            Map.Entry<Long, Activity> oldest = inMemory.pollFirstEntry();
            lostFromMemory.put(oldest.getValue().type(), oldest.getKey());
        }
    }

    /** Records that events of these types have happened just now without being reported. Any thread may call this. */
    public synchronized void missed(Collection<String> types) {
        lastId++;
        types.forEach(type -> lost(type, lastId));
    }

    synchronized void lost(String subject, long id) {
        losses.merge(subject, id, Math::max);
        unsavedLosses.add(subject);
    }

    /** Records a loss of all subjects, once for each damage. Any thread may call this, and 0 stands for no damage. */
    public synchronized void damagedAt(long foundAtMillis) {
        if (foundAtMillis > 0 && foundAtMillis != damagedAtMillis) {
            damagedAtMillis = foundAtMillis;
            // A lost log may have taken all traces of the last run, whose ids readers still hold.
            lastId += IDS_PER_RUN;
            missed(List.of(EVERYTHING));
        }
    }

    /** Records that everything since a backup is lost. A reader's id from that time must not look like a future one, or that reader would get the whole journal again. */
    public synchronized void restored() {
        lastId += RUNS_AFTER_BACKUP * IDS_PER_RUN;
        missed(List.of(EVERYTHING));
    }

    /** Counts the activity that a damaged store still has, and has all that is known from memory written again. */
    void repair() {
        long[] bytes = {0};
        forEachRow(rows, ACTIVITY, row -> {
            // The deletion of trimmed rows may not be committed yet.
            if (Arrays.compareUnsigned(row.key(), trimmedKey) > 0) {
                bytes[0] += valueOf(row).length;
            }
        });
        clock.saveFailed();
        synchronized (this) {
            storedBytes = bytes[0];
            unsavedLosses.addAll(losses.keySet());
        }
    }

    /** Reads a table page by page. */
    static void forEachRow(Rows rows, String table, Consumer<Write> visitor) {
        for (List<Write> page = rows.after(table, new byte[0], SCAN_ROWS);
                !page.isEmpty();
                page = rows.after(table, page.getLast().key(), SCAN_ROWS)) {
            page.forEach(visitor);
        }
    }

    /** Returns the subjects that have lost something after that id, each with the id of its last loss. */
    synchronized Map<String, Long> lossesAfter(long id) {
        Map<String, Long> later = new HashMap<>();
        for (Map<String, Long> each : List.of(losses, lostFromMemory)) {
            each.forEach((subject, lostId) -> {
                if (lostId > id) {
                    later.merge(subject, lostId, Math::max);
                }
            });
        }
        return later;
    }

    synchronized SortedMap<Long, Activity> inMemory(long afterId, long upToId) {
        return new TreeMap<>(inMemory.subMap(afterId, false, upToId, true));
    }

    /** Deletes the oldest activity that is too old, or exceeds the limit of bytes. */
    void trim(List<Write> writes) {
        long nowMillis = clock.nowMillis();
        for (int page = 0;
                page < MAX_TRIM_PAGES && (storedBytes > limits.journalBytes() || nowMillis >= nextExpiryMillis);
                page++) {
            List<Write> oldest = rows.after(ACTIVITY, trimmedKey, TRIM_ROWS);
            nextExpiryMillis = nowMillis + limits.retentionMillis();
            for (Write row : oldest) {
                Activity activity = Activity.ofRow(valueOf(row));
                nextExpiryMillis = clock.dateOf(idOf(row.key()), activity.atMillis()) + limits.retentionMillis();
                if (storedBytes <= limits.journalBytes() && nowMillis < nextExpiryMillis) {
                    return;
                }
                lost(activity.type(), idOf(row.key()));
                storedBytes -= valueOf(row).length;
                trimmedKey = row.key();
                writes.add(Write.delete(ACTIVITY, row.key()));
            }
            if (oldest.isEmpty()) {
                return;
            }
        }
    }

    /** Adds the new losses and the clock's rows, and the totals if there are any writes. */
    synchronized void complete(List<Write> writes) {
        clock.save(writes);
        unsavedLosses.forEach(subject ->
                writes.add(Write.put(LOSSES, subject.getBytes(UTF_8), keyOf(losses.getOrDefault(subject, 0L)))));
        unsavedLosses.clear();
        if (!writes.isEmpty()) {
            writes.add(Write.put(
                    TOTALS,
                    ONLY_KEY,
                    new ByteWriter()
                            .i64(lastId)
                            .i64(storedBytes)
                            .i64(damagedAtMillis)
                            .bytes(statePosition)
                            .toArray()));
        }
    }

    static byte[] keyOf(long id) {
        return new ByteWriter().i64(id).toArray();
    }

    static long idOf(byte[] key) {
        return new ByteReader(key).i64();
    }

    static byte[] valueOf(Write row) {
        return Objects.requireNonNull(row.value());
    }
}
