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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
 */
final class Mending {

    /** A disk that damages a file more often is not one to go on with. */
    static final int MOST_SET_ASIDE = 5;

    /** A larger file would hold up the start; its damage is mended when a call meets it. */
    private static final long MOST_CHECKED_BYTES = 512L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(Mending.class);

    /** When the file was found damaged, i64 → the name of the damaged one. */
    private static final String TABLE = "mended";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

    private final Path file;
    private final Path folder;
    private @Nullable Damage last;

    Mending(Path file) {
        this.file = file.toAbsolutePath();
        this.folder = Objects.requireNonNull(this.file.getParent(), "a file stands in a folder");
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
        SqliteFile sqlite = SqliteFile.open(file);
        last = lastOf(sqlite);
        return sqlite;
    }

    private boolean isSound() throws SQLException {
        try (SqliteFile sqlite = SqliteFile.open(file)) {
            return file.toFile().length() > MOST_CHECKED_BYTES || sqlite.isSound();
        } catch (SQLException e) {
            if (StoreTrouble.of(e, file) == StoreTrouble.DAMAGED) {
                return false;
            }
            throw e;
        }
    }

    private @Nullable Damage lastOf(SqliteFile sqlite) throws SQLException {
        Damage[] newest = new Damage[1];
        if (sqlite.tables().contains(TABLE)) {
            sqlite.walk(TABLE, true, (key, value) -> {
                newest[0] = new Damage(
                        ByteBuffer.wrap(key).getLong(), folder.resolve(new String(value, StandardCharsets.UTF_8)));
                return false;
            });
        }
        return newest[0];
    }

    /** @throws StoreException when the disk has damaged the file too often, or does not take a new one */
    void mend() throws SQLException {
        refuseTooMany();
        long now = System.currentTimeMillis();
        Path aside = beside(".damaged-" + TIME.format(Instant.ofEpochMilli(now)));
        Path fresh = beside(".mending");
        try {
            for (String suffix : List.of("", "-wal", "-shm", "-journal")) {
                Files.deleteIfExists(beside(".mending" + suffix));
            }
            long rows;
            try (SqliteFile sqlite = SqliteFile.open(fresh)) {
                rows = Salvage.copy(file, sqlite);
                sqlite.write(List.of(Write.put(
                        TABLE,
                        ByteBuffer.allocate(Long.BYTES).putLong(now).array(),
                        aside.getFileName().toString().getBytes(StandardCharsets.UTF_8))));
                sqlite.intoOneFile();
            }
            DurableFiles.rename(fresh, beside(".mended"));
            LOG.warn(
                    "{} is damaged: the node keeps the {} that it can read, and sets the file aside as {}",
                    file,
                    Plurals.count(rows, "entry", "entries"),
                    aside);
        } catch (IOException e) {
            throw cannotReplace(e);
        }
        replace();
    }

    private void replace() throws SQLException {
        Path mended = beside(".mended");
        try {
            Damage damage;
            try (SqliteFile sqlite = SqliteFile.open(mended)) {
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
