package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.store.Store.Damage;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.text.Plurals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a damaged file by one with all that can still be read, and sets the damaged one aside under a name with the
 * time. The new file is made as {@code *.mending} and is complete once it is called {@code *.mended}; from there on a
 * crash is made good at the next {@link #open}.
 *
 * <p>Commits pass through here too, because mending needs their {@link CommitCount} and the {@link SecondCopy}.
 */
final class Mending {

    /** A disk that damages a file more often is not one to go on with. */
    static final int MOST_SET_ASIDE = 5;

    /** A larger file would hold up the start; its damage is mended when a call meets it. */
    private static final long MOST_CHECKED_BYTES = 512L << 20;

    /** Reading the rows takes longer than checking the pages. In a larger file, a row is checked only when a call reads it. */
    private static final long MAX_ROW_CHECKED_BYTES = 160L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Mending.class);

    /** Its one row maps the time at which the file was found damaged, i64, to the damaged file's name, and to a line about the loss. */
    private static final String TABLE = "mended";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

    private final Path file;
    private final Path folder;
    private final CommitCount commits;
    private final SecondCopy copy;
    private volatile @Nullable Damage last;
    private boolean hasCheckedRows;

    Mending(Path file, Set<String> copiedTables) {
        this.file = file.toAbsolutePath();
        this.folder = Objects.requireNonNull(this.file.getParent(), "a file stands in a folder");
        this.commits = new CommitCount(beside("-commits"));
        this.copy = new SecondCopy(beside("-copy"), copiedTables);
    }

    Optional<Damage> last() {
        return Optional.ofNullable(last);
    }

    private Path beside(String suffix) {
        return folder.resolve(file.getFileName() + suffix);
    }

    /** Opens the file, mended if need be. */
    SqliteFile open() throws SQLException {
        if (Files.exists(beside(".mended"))) {
            replace();
        }
        if (!isSound()) {
            mend();
        }
        SqliteFile sqlite = SqliteFile.openConverted(file);
        try {
            last = lastOf(sqlite);
            commits.resume(sqlite);
            copy.refresh(sqlite);
            return sqlite;
        } catch (SQLException e) {
            sqlite.closeQuietly();
            throw e;
        }
    }

    void commit(SqliteFile sqlite, List<Write> writes, boolean synced) throws SQLException {
        copy.write(sqlite, writes, synced);
        if (synced) {
            commits.commit(sqlite, writes);
        } else {
            sqlite.write(writes);
        }
    }

    /** Closes the files beside the store's. They are opened again when they are needed. */
    void release() {
        copy.close();
        commits.close();
    }

    /** Follows the closing of a store that worked until then. */
    void finish() {
        if (Files.notExists(beside("-wal"))) {
            commits.delete();
        }
    }

    private boolean isSound() throws SQLException {
        if (!PageFile.hasSoundHeader(file)) {
            return false;
        }
        try (SqliteFile sqlite = SqliteFile.open(file)) {
            if (commits.isAheadOf(sqlite) || (copy.exists() && sqlite.schema().isEmpty())) {
                return false;
            }
            long bytes = file.toFile().length();
            if (!hasCheckedRows && bytes <= MAX_ROW_CHECKED_BYTES) {
                sqlite.checkRows();
            }
            hasCheckedRows = true;
            return bytes > MOST_CHECKED_BYTES || sqlite.isSound();
        } catch (SQLException e) {
            if (StoreTrouble.of(e, file) == StoreTrouble.DAMAGED) {
                return false;
            }
            throw e;
        }
    }

    private @Nullable Damage lastOf(SqliteFile sqlite) throws SQLException {
        List<Store.Entry> rows = sqlite.page(TABLE, new byte[0], Integer.MAX_VALUE);
        if (rows.isEmpty()) {
            return null;
        }
        List<String> lines = new String(rows.getLast().value(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        return new Damage(
                ByteBuffer.wrap(rows.getLast().key()).getLong(),
                folder.resolve(lines.getFirst()),
                lines.size() > 1 ? lines.get(1) : "");
    }

    /** Earlier rows are deleted, because a clock that was set back would leave one of them as the last. */
    private static void record(Damage damage, SqliteFile sqlite) throws SQLException {
        List<Write> writes = new ArrayList<>();
        sqlite.walk(TABLE, (key, _) -> writes.add(Write.delete(TABLE, key)));
        writes.add(Write.put(
                TABLE,
                ByteBuffer.allocate(Long.BYTES).putLong(damage.foundAtMillis()).array(),
                (damage.setAside().getFileName() + "\n" + damage.loss()).getBytes(StandardCharsets.UTF_8)));
        sqlite.write(writes);
    }

    private static String lossOf(Salvage.Result saved, Set<String> restored, boolean lacksCommits) {
        List<String> sentences = new ArrayList<>();
        if (!saved.damagedTables().isEmpty()) {
            sentences.add("The damage was in " + named(saved.damagedTables()) + ".");
        }
        if (!saved.schemaIsWhole()) {
            sentences.add("The list of tables was damaged, so any table may have lost rows.");
        }
        if (lacksCommits && !saved.damagedTables().contains(CommitCount.TABLE)) {
            sentences.add("The newest changes are missing, because the write-ahead log was damaged or lost.");
        }
        if (!restored.isEmpty()) {
            sentences.add("A second copy has restored " + named(restored) + ".");
        }
        return String.join(" ", sentences);
    }

    private static String named(Set<String> tables) {
        return Plurals.form(tables.size(), "the table ", "the tables ") + String.join(", ", tables);
    }

    /** @throws StoreException when the disk has damaged the file too often, or does not take a new one */
    void mend() throws SQLException {
        refuseTooMany();
        long now = System.currentTimeMillis();
        Path aside = beside(".damaged-" + TIME.format(Instant.ofEpochMilli(now)));
        Path fresh = beside(".mending");
        try {
            SqliteFile.delete(fresh);
            Salvage.Result saved;
            String loss;
            try (SqliteFile sqlite = SqliteFile.open(fresh)) {
                sqlite.syncCommits(false);
                saved = Salvage.copy(file, sqlite);
                loss = lossOf(saved, copy.restoreInto(sqlite), commits.isAheadOf(sqlite));
                commits.catchUp(sqlite);
                sqlite.syncCommits(true);
                record(new Damage(now, aside, loss), sqlite);
                sqlite.intoOneFile();
            }
            DurableFiles.rename(fresh, beside(".mended"));
            LOG.warn(
                    "{} is damaged: the node keeps the {} that it can read, and sets the file aside as {}. {}",
                    file,
                    Plurals.count(saved.rows(), "entry", "entries"),
                    aside,
                    loss);
        } catch (IOException e) {
            throw cannotReplace(e);
        }
        replace();
    }

    private void replace() throws SQLException {
        Path mended = beside(".mended");
        try {
            Damage damage;
            try (SqliteFile sqlite = SqliteFile.openConverted(mended)) {
                damage = lastOf(sqlite);
                sqlite.intoOneFile();
            }
            if (damage != null) {
                for (String suffix : List.of("", "-wal", "-shm")) {
                    setAside(
                            beside(suffix),
                            damage.setAside().resolveSibling(damage.setAside().getFileName() + suffix));
                }
            }
            DurableFiles.rename(mended, file);
            DataFolder.syncFolder(folder);
            last = damage;
        } catch (IOException e) {
            throw cannotReplace(e);
        }
    }

    private static void setAside(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            DurableFiles.move(from, to);
        }
    }

    private void refuseTooMany() {
        try (DirectoryStream<Path> before = Files.newDirectoryStream(folder, file.getFileName() + ".damaged-*[0-9]")) {
            int count = 0;
            for (Path ignored : before) {
                count++;
            }
            if (count >= MOST_SET_ASIDE) {
                throw new StoreException(
                        file + " is damaged, and " + count
                                + " earlier damaged copies are already in its folder; replace the disk, then move those copies away",
                        StoreTrouble.DAMAGED,
                        null);
            }
        } catch (IOException e) {
            throw cannotReplace(e);
        }
    }

    private StoreException cannotReplace(IOException e) {
        StoreTrouble trouble = StoreTrouble.of(e, file);
        return new StoreException(file + " is damaged, and cannot be replaced: " + trouble.sentence(), trouble, e);
    }
}
