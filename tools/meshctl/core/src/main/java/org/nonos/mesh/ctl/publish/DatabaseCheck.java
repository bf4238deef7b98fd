package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.Databases;
import org.nonos.mesh.install.ScratchFolder;
import org.nonos.mesh.platform.file.SystemPaths;
import org.sqlite.SQLiteException;

/**
 * Makes each database go out as it was at one moment, or not at all. Every file is {@linkplain #examine examined} when it is selected, and
 * is read through {@link #readable}. An SQLite database goes out as one file, without its journals and its {@link DeletedRows}. This class is thread-safe.
 *
 * <p>A database needs no copy if it has neither deleted rows nor an active journal when it is examined, because the reader proves that the file has not changed
 * from before that moment.
 */
final class DatabaseCheck implements AutoCloseable {
    /** The length of each kind of database is a multiple of this, which spares opening most other files. */
    private static final int MIN_PAGE_BYTES = 512;

    /** A database that was written this recently may be written again during its upload, which would fail the command. */
    private static final Duration RECENT = Duration.ofMinutes(1);

    private static final List<String> WORKING_SUFFIXES = Stream.concat(
                    Databases.JOURNAL_SUFFIXES.stream(), Stream.of("-shm"))
            .toList();

    private final SkippedEntries skipped;
    private final Set<Path> databases = new HashSet<>();

    /** These databases are read from a copy or not at all. */
    private final Set<Path> inUse = new HashSet<>();

    private final Map<Path, FileVersion> chosen = new HashMap<>();
    private @Nullable ScratchFolder scratch;

    DatabaseCheck(SkippedEntries skipped) {
        this.skipped = skipped;
    }

    /** Creates the check for a command that fails with its first error. */
    DatabaseCheck() {
        this(new SkippedEntries(false));
    }

    /** Returns whether this is the journal or shared memory of an SQLite database beside it. */
    static boolean isWorkingFile(Path file) {
        String name = FolderSelection.nameOf(file);
        return WORKING_SUFFIXES.stream()
                .anyMatch(it -> name.endsWith(it)
                        && isSqlite(file.resolveSibling(name.substring(0, name.length() - it.length()))));
    }

    /** This agrees with {@link #examine}, so that no journal is left out unless its changes are copied. */
    private static boolean isSqlite(Path file) {
        try {
            return Databases.isDatabase(file) && Files.size(file) % MIN_PAGE_BYTES == 0;
        } catch (IOException gone) {
            return false;
        }
    }

    /**
     * Returns the version by which caches recognise the file's content.
     *
     * @param file has a real path, since that is where SQLite keeps its journals
     * @throws CtlFailure for a database in use that cannot be copied
     */
    synchronized FileVersion examine(FileVersion file) throws IOException {
        if (file.bytes() == 0 || file.bytes() % MIN_PAGE_BYTES != 0) {
            return file;
        }
        if (!Databases.isDatabase(file.path())) {
            OtherDatabases.requireClosedFile(file.path());
            return file;
        }
        databases.add(file.path());
        FileVersion version = file;
        for (Path journal : SqliteCopy.activeJournals(file.path())) {
            inUse.add(file.path());
            try {
                version = version.including(FileVersion.of(journal));
            } catch (NoSuchFileException _) {
                // The transaction has just ended. It has changed the database's own version, or nothing.
            }
        }
        return version;
    }

    synchronized boolean isInUse(FileVersion file) {
        return inUse.contains(file.path());
    }

    /**
     * Returns the version to read in place of an examined one.
     *
     * @throws CtlFailure if a database is in use and its copy fails
     */
    synchronized FileVersion readable(FileVersion file) {
        if (!databases.contains(file.path())) {
            return file;
        }
        return chosen.computeIfAbsent(file.path(), _ -> {
            boolean needsCopy = isInUse(file) || mayHaveDeletedRows(file);
            return needsCopy || isRecent(file) ? copyOf(file, needsCopy) : file;
        });
    }

    private static boolean isRecent(FileVersion file) {
        return file.changed().plus(RECENT).isAfter(Instant.now());
    }

    /** A database that a program writes meanwhile may look damaged. */
    private static boolean mayHaveDeletedRows(FileVersion database) {
        try {
            boolean found = DeletedRows.existIn(database.path());
            database.requireUnchanged();
            return found;
        } catch (IOException | SQLException | FileChanged _) {
            return true;
        }
    }

    private static void blankDeletedRows(FileVersion database, Path copy) throws IOException, SQLException {
        try {
            DeletedRows.blankIn(copy);
        } catch (SQLiteException e) {
            // Packages have damaged databases among the files for their tests.
            System.err.println("warning: SQLite cannot read "
                    + PeerText.plain(database.path().toString())
                    + ", so that file is sent as it is, with any deleted rows");
        }
    }

    private FileVersion copyOf(FileVersion database, boolean needed) {
        try {
            Path target = nextFile();
            SqliteCopy.make(database.path(), target);
            blankDeletedRows(database, target);
            if (isInUse(database) && !skipped.areTolerated()) {
                System.err.println("note: " + PeerText.plain(database.path().toString())
                        + " is in use, so a copy with all its committed changes is read instead");
            }
            return database.copiedTo(target);
        } catch (IOException | SQLException e) {
            if (!needed) {
                return database;
            }
            String reason = e instanceof IOException io
                    ? FileTrouble.sentence(io) + " (TMPDIR chooses the folder for the copy)"
                    : e.getMessage();
            throw new CtlFailure(
                    ExitCode.FAILED,
                    PeerText.plain("the database " + database.path()
                                    + (isInUse(database)
                                            ? " is in use and cannot be copied: "
                                            : " cannot be copied without its deleted rows: ")
                                    + reason)
                            + (isInUse(database) ? "; close its program, use" : "; use") + " a dump, or leave it out");
        }
    }

    /** A watch does not register its files for deletion at the exit, because that list would grow with every round. */
    private Path nextFile() throws IOException {
        if (scratch == null) {
            scratch = ScratchFolder.temporary();
        }
        String name = UUID.randomUUID().toString();
        if (!skipped.areTolerated()) {
            Databases.members(name).forEach(scratch::file);
        }
        return scratch.path().resolve(name);
    }

    /** Returns a copy of a single file if that is a database in use, or one with deleted rows. The path may stand for a descriptor that a shell has opened. */
    Optional<FileVersion> copyIfInUse(Path named) throws IOException {
        Path file = named.equals(Source.STANDARD_INPUT) ? SystemPaths.STANDARD_INPUT : named;
        if (!ScannedStream.isStored(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(readable(examine(FileVersion.of(file.toRealPath()))))
                    .filter(it -> it.copy().isPresent());
        } catch (NoSuchFileException _) {
            // A deleted file, such as a shell's here-document, has no name beside which a journal could lie.
            return Optional.empty();
        }
    }

    /** Holds back the busy files, except for the databases that can be copied. A file is also busy if its journal is. */
    synchronized void holdBusy(Map<String, FileVersion> files, Set<Path> busy) {
        Set<String> mainFiles =
                busy.stream().map(it -> Databases.mainFile(it.toString())).collect(Collectors.toSet());
        files.forEach((name, file) -> {
            if (!mainFiles.contains(Databases.mainFile(file.path().toString()))) {
                return;
            }
            if (databases.contains(file.path())) {
                inUse.add(file.path());
            } else {
                skipped.hold(name, SkippedEntries.BEING_WRITTEN);
            }
        });
    }

    /**
     * Keeps the journals that the zone may have beside each file that is held back.
     *
     * @param notFile tells which names are excluded or are folders, and so must not be kept as journals
     */
    void holdTogether(Map<String, FileVersion> files, Predicate<String> notFile) {
        for (String name : skipped.held()) {
            for (String member : Databases.members(Databases.mainFile(name))) {
                if (files.containsKey(member)) {
                    skipped.hold(member, "it can only be shared together with " + name);
                } else if (!notFile.test(member)) {
                    skipped.holdAbsent(member);
                }
            }
        }
    }

    /** Runs work whose result takes this check over, and deletes the copies if that work fails. */
    <T> T closingOnFailure(Work<T> work) throws IOException {
        try {
            return work.run();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    @FunctionalInterface
    interface Work<T> {
        T run() throws IOException;
    }

    /** Deletes the copies. */
    @Override
    public synchronized void close() throws IOException {
        if (scratch != null) {
            scratch.close();
            scratch = null;
        }
    }
}
