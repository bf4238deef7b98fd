package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.zone.ZoneEntry;

/**
 * One version of a followed folder.
 *
 * @param entries each path with its {@link #fingerprint}, or with {@link #FOREIGN}
 * @param origins what the zone says of each path, where that identifies its content
 * @param stamps the {@link LocalTree#stamp} that a file had with that fingerprint
 * @param adopted the files that were there before the first update, and that no version has rewritten; they are never deleted
 */
record FileListing(
        String zoneId,
        String version,
        String contentId,
        Map<String, String> entries,
        Map<String, String> origins,
        Map<String, String> stamps,
        Set<String> adopted) {

    static final FileListing EMPTY = new FileListing("", "", "", Map.of(), Map.of(), Map.of(), Set.of());

    static final String FOLDER = "folder";

    /** The origin of an executable file in a release. */
    static final String EXECUTABLE = "executable";

    /** The origin of another file in a release, if only its owner may read it. */
    static final String OWNER_ONLY = "owner-only";

    /** The version has this path, but what is there is the user's. */
    static final String FOREIGN = "foreign";

    /** The content id after an update that had to skip some paths. It matches no version, so the next round tries them again. */
    static final String INCOMPLETE = "incomplete";

    private static final String LINK = "link:";
    private static final int BUFFER_BYTES = 64 * 1024;

    /** Returns a link's target, or a file's {@link Fingerprint}. */
    static String fingerprint(Path path) throws IOException {
        if (Files.isSymbolicLink(path)) {
            return LINK + Files.readSymbolicLink(path);
        }
        if (!Files.isRegularFile(path, NOFOLLOW_LINKS) || !Files.isReadable(path)) {
            return Files.isDirectory(path, NOFOLLOW_LINKS) ? FOLDER : "";
        }
        Fingerprint fingerprint = new Fingerprint();
        byte[] buffer = new byte[Math.clamp(Files.size(path), 1, BUFFER_BYTES)];
        try (InputStream in = Files.newInputStream(path, NOFOLLOW_LINKS)) {
            for (int got = in.read(buffer); got >= 0; got = in.read(buffer)) {
                fingerprint.update(buffer, got);
            }
        }
        return fingerprint.text();
    }

    static FileListing read(Path file) {
        return StateFile.read(file, FileListing.class, EMPTY);
    }

    void write(Path file) throws IOException {
        StateFile.write(file, this);
    }

    /** Returns this listing with what the earlier one says of some paths, which an update has left alone. */
    FileListing reverting(Set<String> names, FileListing earlier, String newContentId) {
        Set<String> stillAdopted = new HashSet<>(adopted);
        names.stream().filter(earlier.adopted::contains).forEach(stillAdopted::add);
        return new FileListing(
                zoneId,
                version,
                newContentId,
                revert(entries, names, earlier.entries),
                revert(origins, names, earlier.origins),
                revert(stamps, names, earlier.stamps),
                stillAdopted);
    }

    private static Map<String, String> revert(
            Map<String, String> values, Set<String> names, Map<String, String> earlier) {
        Map<String, String> result = new HashMap<>(values);
        names.forEach(name -> result.compute(name, (_, _) -> earlier.get(name)));
        return result;
    }

    /** Returns whether two releases have the same files, links, folders and executable bits. */
    boolean hasSameFiles(FileListing other) {
        return entries.equals(other.entries) && origins.equals(other.origins);
    }

    /** Returns this listing for another version that has the same files. */
    FileListing at(ReadJson read) {
        return new FileListing(
                String.valueOf(read.zoneId()),
                String.valueOf(read.version()),
                read.contentId(),
                entries,
                origins,
                stamps,
                adopted);
    }

    /** Returns this listing without its stamps, so that a comparison reads every file. */
    FileListing unstamped() {
        return withStamps(Map.of());
    }

    FileListing withStamps(Map<String, String> others) {
        return new FileListing(zoneId, version, contentId, entries, origins, others, adopted);
    }

    /** Returns whether a release has a symbolic link at this path. */
    boolean isLink(String name) {
        return entries.getOrDefault(name, "").startsWith(LINK);
    }

    /** Returns this listing without some of its paths. */
    FileListing without(Predicate<String> dropped) {
        Set<String> names = entries.keySet().stream().filter(dropped).collect(Collectors.toSet());
        return names.isEmpty() ? this : reverting(names, EMPTY, contentId);
    }

    /** Returns the total size of the files. */
    long bytes() {
        return stamps.values().stream()
                .mapToLong(stamp -> Long.parseLong(stamp, 0, stamp.indexOf(':'), 10))
                .sum();
    }

    /** Each folder before what it contains. */
    List<String> paths() {
        return entries.keySet().stream().sorted(ZoneEntry.PATH_ORDER).toList();
    }

    /** A temporary node does not remember versions, so the folder does. */
    boolean supersedes(ReadJson read) {
        return zoneId.equals(read.zoneId())
                && Arrays.compare(numbers(version), numbers(String.valueOf(read.version()))) > 0;
    }

    private static long[] numbers(String version) {
        return Arrays.stream(version.split("\\.")).mapToLong(Long::parseLong).toArray();
    }
}
