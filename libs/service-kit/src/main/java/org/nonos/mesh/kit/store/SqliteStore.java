package org.nonos.mesh.kit.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Write;

/**
 * One SQLite file: write-ahead log, {@code synchronous=FULL}, one table of (key, value) blobs per name. One connection,
 * used by one caller at a time; the loop that owns it commits in groups. Every row has a checksum, and no read returns a row whose
 * checksum is wrong.
 *
 * <p>What fails leaves nothing half done, and the next call finds a store that works if the disk does: once there is
 * room again, or the disk is back.
 */
public final class SqliteStore implements Store {

    /** The spare file is written after this delay, so that a node that is started for one short command writes none. */
    private static final Executor SPARE_DELAY = CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS);

    /** On a disk with fewer free bytes than this, each commit first copies the write-ahead log into the database, while there is room for that copy. */
    private static final long SHORT_LOG_BYTES = DiskBudget.MAX_RESERVE_BYTES / 2;

    private final Path file;
    private final SpareFile spare;
    private final @Nullable Mending mending;
    private @Nullable SqliteFile opened;
    private boolean closed;

    private SqliteStore(Path file, @Nullable Mending mending) {
        this.file = file;
        this.spare = new SpareFile(Objects.requireNonNull(file.toAbsolutePath().getParent()));
        this.mending = mending;
    }

    /**
     * Opens or creates the file. Damage to it is for the caller: calls that meet it fail.
     *
     * @throws StoreException when the file is locked, damaged, or its folder cannot be written
     */
    public static SqliteStore open(Path file) {
        SqliteStore store = new SqliteStore(file, null);
        store.attempt("open", sqlite -> true);
        return store;
    }

    /**
     * As {@link #open}, and looks at all of a file of up to 512 MiB. Where it is damaged, now or later, what can be read of it goes
     * into a new one, and the damaged one stays beside it: see {@link #lastDamage}.
     *
     * @throws StoreException as {@link #open}, but for damage only when it comes again and again
     */
    public static SqliteStore openMending(Path file) {
        return openMending(file, Set.of());
    }

    /** Opens the file as above. The named tables are also kept in a second file, from which mending restores them. */
    public static SqliteStore openMending(Path file, Set<String> copiedTables) {
        SqliteStore store = new SqliteStore(file, new Mending(file, copiedTables));
        store.attempt("open", sqlite -> true);
        SPARE_DELAY.execute(store::keepSpare);
        return store;
    }

    private synchronized void keepSpare() {
        if (!closed) {
            // Another layer may take the file at any time.
            spare.keep();
            SPARE_DELAY.execute(this::keepSpare);
        }
    }

    @Override
    public DiskBudget budget() {
        return DiskBudget.of(spare.folder());
    }

    @Override
    public void commit(List<Write> writes) {
        commit(writes, true);
    }

    @Override
    public void commitUnsynced(List<Write> writes) {
        commit(writes, false);
    }

    private synchronized void commit(List<Write> writes, boolean synced) {
        if (writes.isEmpty()) {
            return;
        }
        writes.forEach(write -> SqliteFile.requireName(write.table()));
        attempt("write", sqlite -> {
            // SQLite would go on writing into a file that nobody can find any more.
            if (Files.notExists(file)) {
                throw new StoreException(
                        "cannot write " + file + ": " + StoreTrouble.MISSING.sentence(), StoreTrouble.MISSING, null);
            }
            if (DiskRoom.hasLess(spare.folder(), SHORT_LOG_BYTES)) {
                sqlite.reuseLog();
            }
            sqlite.syncCommits(synced);
            if (mending == null) {
                sqlite.write(writes);
            } else {
                mending.commit(sqlite, writes, synced);
            }
            return true;
        });
    }

    @Override
    public synchronized Optional<byte[]> get(String table, byte[] key) {
        SqliteFile.requireName(table);
        return attempt("read", sqlite -> sqlite.get(table, key));
    }

    @Override
    public synchronized void scan(String table, BiConsumer<byte[], byte[]> visitor) {
        SqliteFile.requireName(table);
        Progress progress = new Progress(visitor);
        attempt("read", sqlite -> {
            sqlite.walk(table, progress::visit);
            return true;
        });
    }

    /** Shows each row once, also when the walk begins again in a mended file. */
    private static final class Progress {
        private final BiConsumer<byte[], byte[]> visitor;
        private byte @Nullable [] last;

        Progress(BiConsumer<byte[], byte[]> visitor) {
            this.visitor = visitor;
        }

        void visit(byte[] key, byte[] value) {
            if (last == null || Arrays.compareUnsigned(key, last) > 0) {
                last = key;
                visitor.accept(key, value);
            }
        }
    }

    @Override
    public synchronized List<Entry> page(String table, byte[] afterKey, int limit) {
        SqliteFile.requireName(table);
        return attempt("read", sqlite -> sqlite.page(table, afterKey, limit));
    }

    @Override
    public synchronized long usedBytes() {
        return attempt("read", SqliteFile::usedBytes);
    }

    @Override
    public Optional<Damage> lastDamage() {
        return mending == null ? Optional.empty() : mending.last();
    }

    /** What is done with the open file. */
    private interface Work<T> {
        T with(SqliteFile sqlite) throws SQLException;
    }

    private synchronized <T> T attempt(String verb, Work<T> work) {
        try {
            return work.with(sqlite());
        } catch (SQLException e) {
            StoreException failure = failure(verb, e);
            if (failure.trouble() == StoreTrouble.FULL && spare.giveUp()) {
                return attempt(verb, work);
            }
            if (failure.trouble() != StoreTrouble.DAMAGED || mending == null) {
                throw failure;
            }
        }
        try {
            reopenNext();
            mending.mend();
            return work.with(sqlite());
        } catch (SQLException e) {
            throw failure(verb, e);
        }
    }

    private SqliteFile sqlite() throws SQLException {
        if (closed) {
            throw new StoreException(file + " is closed", StoreTrouble.OTHER, null);
        }
        SqliteFile current = opened;
        if (current == null) {
            current = mending == null ? SqliteFile.openConverted(file) : mending.open();
            opened = current;
        }
        return current;
    }

    private StoreException failure(String verb, SQLException e) {
        StoreTrouble trouble = StoreTrouble.of(e, file);
        if (trouble == StoreTrouble.FAILING || trouble == StoreTrouble.READ_ONLY || trouble == StoreTrouble.OTHER) {
            // A disk that went away comes back as another one: the old handles stay dead.
            reopenNext();
        }
        String reason = trouble == StoreTrouble.OTHER ? String.valueOf(e.getMessage()) : trouble.sentence();
        return new StoreException("cannot " + verb + " " + file + ": " + reason, trouble, e);
    }

    private void reopenNext() {
        SqliteFile old = opened;
        opened = null;
        if (old != null) {
            old.closeQuietly();
        }
        if (mending != null) {
            mending.release();
        }
    }

    /** For tests: the file does not grow beyond this, as on a disk that is full. */
    synchronized void limitPages(int pages) {
        attempt("limit", sqlite -> {
            sqlite.execute("PRAGMA max_page_count=" + pages);
            return true;
        });
    }

    @Override
    public synchronized void close() {
        boolean worked = opened != null;
        closed = true;
        reopenNext();
        if (worked && mending != null) {
            mending.finish();
        }
    }
}
