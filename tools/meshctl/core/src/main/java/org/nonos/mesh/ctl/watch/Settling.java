package org.nonos.mesh.ctl.watch;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Decides when a watched folder is shared, and which of its files are too busy to be read. It has no clock of its own. Thread-safe. */
public final class Settling {
    /** Without events for so long, a file has settled. */
    static final long QUIET_MILLIS = 1_000;

    /** A file that changes for longer no longer holds the others up. */
    static final long BUSY_MILLIS = 3_000;

    /** While more and more files are written, as by a long copy, those that have settled wait no longer than this. */
    static final long MAX_WAIT_MILLIS = 30_000;

    /** The same while files are being deleted: the guard against emptying a zone must see a deletion whole. */
    static final long MAX_DELETION_MILLIS = 600_000;

    /** For changes that cause no event, as on a network disk. */
    static final long RESCAN_MILLIS = 3_600_000;

    /** After a burst of versions, one follows in each such interval. */
    static final long INTERVAL_MILLIS = 15_000;

    static final int BURST = 20;
    static final int MAX_PATHS = 100_000;

    private record Activity(long firstMillis, long lastMillis) {}

    /** The least recently changed first. */
    private final SequencedMap<Path, Activity> active = new LinkedHashMap<>();

    private long dueMillis;
    private long quietAtMillis;
    private long deletedAtMillis = -QUIET_MILLIS;
    private long budgetMillis;

    public synchronized void changed(Path path, boolean deleted, long nowMillis) {
        settle(nowMillis);
        Activity before = active.remove(path);
        Activity next = new Activity(before == null ? nowMillis : before.firstMillis(), nowMillis);
        active.put(path, next);
        if (nowMillis - next.firstMillis() < BUSY_MILLIS) {
            quietAtMillis = nowMillis + QUIET_MILLIS;
        }
        if (deleted && before == null) {
            deletedAtMillis = nowMillis;
        }
    }

    /** Events were lost, and may have been deletions. */
    public synchronized void overflowed(long nowMillis) {
        deletedAtMillis = nowMillis;
        rescanAt(nowMillis);
    }

    public synchronized void rescanAt(long millis) {
        dueMillis = Math.min(dueMillis, millis);
    }

    private void settle(long nowMillis) {
        while (!active.isEmpty()
                && (active.size() >= MAX_PATHS
                        || nowMillis - active.firstEntry().getValue().lastMillis() >= QUIET_MILLIS)) {
            active.pollFirstEntry();
            rescanAt(nowMillis);
        }
    }

    /** Returns the paths that have been changing for so long that rounds no longer wait for them. */
    public synchronized List<Path> longBusy() {
        return active.entrySet().stream()
                .filter(it -> it.getValue().lastMillis() - it.getValue().firstMillis() >= BUSY_MILLIS)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** If a round is to begin now, the paths that it must not read. Times count from 0, at which the first is due. */
    public synchronized Optional<Set<Path>> take(long nowMillis) {
        settle(nowMillis);
        long writingMillis = nowMillis < quietAtMillis ? MAX_WAIT_MILLIS : 0;
        long waitMillis = nowMillis - deletedAtMillis < QUIET_MILLIS ? MAX_DELETION_MILLIS : writingMillis;
        if (nowMillis < dueMillis + waitMillis || budgetMillis - nowMillis > (BURST - 1) * INTERVAL_MILLIS) {
            return Optional.empty();
        }
        budgetMillis = Math.max(budgetMillis, nowMillis) + INTERVAL_MILLIS;
        dueMillis = nowMillis + RESCAN_MILLIS;
        return Optional.of(Set.copyOf(active.keySet()));
    }
}
