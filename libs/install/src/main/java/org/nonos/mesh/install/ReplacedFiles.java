package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.protocol.text.ByteSizes;

/**
 * What following has replaced or deleted, in one folder for each update, named {@code TIME_VERSION_BYTES}. The largest update does
 * not count against the limit, so that small ones do not evict an accident that emptied the folder. Links are not saved, so no
 * path in these folders leads through one.
 */
record ReplacedFiles(Path folder, InstantSource clock, long maxBytes) {

    static final Duration RETENTION = Duration.ofDays(30);
    static final long MAX_BYTES = 1L << 30;

    private static final int MAX_UPDATES = 10_000;
    private static final String PENDING = "pending";
    private static final Pattern NAME = Pattern.compile("(\\d{8}T\\d{6}\\.\\d{3}Z)_[\\d.]*_(\\d{1,18})");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** @param time in a form that sorts as text */
    private record Update(Path path, String time, long bytes) {}

    /** Leaves the file in its place, so that it can be replaced atomically, unless that needs a copy for which there is no room. */
    void save(String name, Path file) throws IOException {
        if (Files.isSymbolicLink(file)) {
            return;
        }
        Path saved = vacate(name);
        try {
            Files.createLink(saved, file);
        } catch (FileSystemException noHardLinks) {
            try {
                Files.copy(file, saved, StandardCopyOption.COPY_ATTRIBUTES);
            } catch (IOException noRoom) {
                take(name, file);
            }
        }
    }

    /** Moves the file here, which needs no room. */
    void take(String name, Path file) throws IOException {
        if (Files.isSymbolicLink(file)) {
            DurableFiles.delete(file);
        } else {
            DurableFiles.move(file, vacate(name));
        }
    }

    private Path vacate(String name) throws IOException {
        Path saved = folder.resolve(PENDING).resolve(name);
        Files.createDirectories(Objects.requireNonNull(saved.getParent()));
        Files.deleteIfExists(saved);
        return saved;
    }

    /** Deletes the oldest copies until they add up to this size, and says so. If all of them would not suffice, none is deleted. */
    boolean free(long bytes) throws IOException {
        List<Path> chosen = new ArrayList<>();
        List<Path> emptied = new ArrayList<>();
        long found = 0;
        for (Update update : newestFirst().reversed()) {
            if (found >= bytes) {
                break;
            }
            try (Stream<Path> paths = Files.walk(update.path())) {
                Iterator<Path> files = paths.filter(it -> Files.isRegularFile(it, NOFOLLOW_LINKS))
                        .iterator();
                while (found < bytes && files.hasNext()) {
                    chosen.add(files.next());
                    found += Files.size(chosen.getLast());
                }
                if (!files.hasNext()) {
                    emptied.add(update.path());
                }
            }
        }
        if (found < bytes) {
            return false;
        }
        InstallNotes.add("note: the disk is nearly full, so the oldest copies of replaced files are deleted from "
                + folder + " (" + FileText.files(chosen.size()) + ", " + ByteSizes.format(found) + ")");
        chosen.addAll(emptied);
        for (Path path : chosen) {
            FileTrees.delete(path);
        }
        return true;
    }

    /** Ends an update, and returns its folder if anything was saved. */
    Optional<Path> finish(String replacedVersion) throws IOException {
        Path pending = folder.resolve(PENDING);
        if (!Files.exists(pending)) {
            return Optional.empty();
        }
        String suffix = "_" + replacedVersion.replaceAll("[^\\d.]", "") + "_" + PathUtils.sizeOfDirectory(pending);
        Instant time = clock.instant();
        while (Files.exists(folder.resolve(TIME.format(time) + suffix))) {
            time = time.plusMillis(1);
        }
        return Optional.of(DurableFiles.move(pending, folder.resolve(TIME.format(time) + suffix)));
    }

    /**
     * Deletes what has expired, and the oldest updates beyond the limits. The newest stays whatever its size.
     *
     * @param confirmedMillis the time on which the node and its peers agree; with 0 nothing has expired, since the clock may be wrong
     */
    void prune(long confirmedMillis) throws IOException {
        List<Update> updates = newestFirst();
        String oldest = TIME.format(
                Instant.ofEpochMilli(Math.min(clock.millis(), confirmedMillis)).minus(RETENTION));
        Optional<Update> largest = updates.stream()
                .filter(it -> it.time().compareTo(oldest) >= 0)
                .max(Comparator.comparingLong(Update::bytes));
        long bytes = 0;
        for (int i = 0; i < updates.size(); i++) {
            Update update = updates.get(i);
            if (!largest.equals(Optional.of(update))) {
                bytes += update.bytes();
                if (update.time().compareTo(oldest) < 0 || i >= MAX_UPDATES || (i > 0 && bytes > maxBytes)) {
                    FileTrees.delete(update.path());
                }
            }
        }
    }

    /** Deletes all updates but the newest. */
    void keepOnlyNewest() throws IOException {
        for (Update update : newestFirst().stream().skip(1).toList()) {
            FileTrees.delete(update.path());
        }
    }

    private List<Update> newestFirst() throws IOException {
        try (Stream<Path> paths = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return paths.map(path -> NAME.matcher(String.valueOf(path.getFileName())))
                    .filter(Matcher::matches)
                    .map(name -> new Update(folder.resolve(name.group()), name.group(1), Long.parseLong(name.group(2))))
                    .sorted(Comparator.comparing(Update::path).reversed())
                    .toList();
        }
    }
}
