package org.nonos.mesh.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileTrees;

/**
 * Manages the symbolic link of {@code follow --atomic}. The link alone says which release is installed, so one rename is the whole switch.
 *
 * <pre>
 *   shop -&gt; shop.releases/8-5f30c827
 *   shop.releases/7-439f8b72    is the previous release.
 *   shop.releases/6-a01c44d9    is an older release, from which a program may still be running.
 *   shop.data                   holds what the application keeps through all releases.
 *   shop.before-mesh-1          was at the output path before the first switch.
 * </pre>
 *
 * The follow's private folder has a listing for each of these folders, and the name of the previous one.
 */
record ReleaseLink(Path root, Staging staging) {
    /** This file names what the output path held before the last switch. */
    static final String PREVIOUS = "previous";

    /** This file names the release that has the application's files. It is missing during a switch. */
    private static final String HOLDER = "holder";

    private static final String PENDING_LINK = "link";
    private static final String ASIDE_LISTING = "set-aside.json";
    private static final String RELEASES = ".releases";
    private static final Pattern RELEASE_NAME = Pattern.compile("\\d{1,18}-[0-9a-f]{8}");

    /** Returns the release's folder if this path is a link that a follow has made. The folder may be missing. */
    static Optional<Path> targetOf(Path link) throws IOException {
        return Files.isSymbolicLink(link)
                ? Optional.of(link.resolveSibling(Files.readSymbolicLink(link)))
                        .filter(it -> linkFor(it).equals(Optional.of(link)))
                : Optional.empty();
    }

    /** Returns the output path to which a folder belongs, if the folder is named as a release is. */
    static Optional<Path> linkFor(Path folder) {
        return Optional.ofNullable(folder.getParent())
                .filter(it -> nameOf(it).endsWith(RELEASES)
                        && RELEASE_NAME.matcher(nameOf(folder)).matches())
                .map(it -> it.resolveSibling(nameOf(it).substring(0, nameOf(it).length() - RELEASES.length())));
    }

    static String nameOf(Path path) {
        return String.valueOf(path.getFileName());
    }

    Optional<Path> target() throws IOException {
        return targetOf(root);
    }

    /** Returns the release that has the application's files, if somebody else has deleted or redirected the link to it. */
    Optional<Path> abandoned() throws IOException {
        Optional<Path> live = target();
        Path file = staging.resolve(HOLDER);
        return Optional.of(Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "")
                .filter(RELEASE_NAME.asMatchPredicate())
                .map(releases()::resolve)
                .filter(it -> FileTrees.isRealFolder(it) && !live.equals(Optional.of(it)));
    }

    /** Records that the link's target has the application's files. */
    void rememberHolder() {
        try {
            byte[] name = target().map(ReleaseLink::nameOf).orElse("").getBytes(UTF_8);
            Path file = staging.resolve(HOLDER);
            if (Files.notExists(file) || !Arrays.equals(Files.readAllBytes(file), name)) {
                Files.deleteIfExists(file);
                Files.write(file, name);
            }
        } catch (IOException _) {
            // The disk is full, and the next verification tries again.
        }
    }

    /** Returns the folder that holds the releases. */
    Path releases() {
        return root.resolveSibling(nameOf(root) + RELEASES);
    }

    /** Returns the file that marks a release which has never been at the output path. */
    Path trialMarkOf(Path folder) {
        return staging.resolve("trial-" + nameOf(folder));
    }

    /** Returns the file that marks a replaced release which may hold files that the installed one lacks. */
    Path dataMarkOf(Path folder) {
        return staging.resolve("data-" + nameOf(folder));
    }

    /** Returns the file that holds the {@link CarriedFiles} of a replaced release, or of the folder that was set aside. */
    Path carriedOf(Path folder) {
        return staging.resolve("carried-" + (folder.startsWith(releases()) ? nameOf(folder) : "aside") + ".json");
    }

    /** Returns where a path really is, if the {@link Carrier} has made it a link to the same path in another release. */
    Optional<Path> homeOf(Path folder, String name) throws IOException {
        Optional<Path> home = Optional.empty();
        Set<Path> seen = new HashSet<>();
        for (Path path = folder.resolve(name); seen.add(path) && Files.isSymbolicLink(path); ) {
            Path target = Files.readSymbolicLink(path);
            Path next = path.resolveSibling(target).normalize();
            if (!target.isAbsolute()
                    && next.startsWith(releases())
                    && next.endsWith(name)
                    && next.getNameCount() == releases().resolve(name).getNameCount() + 1) {
                home = Optional.of(next);
                path = next;
            }
        }
        return home;
    }

    /** Returns the file that holds the {@link ReleaseRepair.Undone} of a release. */
    Path undoneOf(Path folder) {
        return staging.resolve("undone-" + nameOf(folder) + ".json");
    }

    /** Returns the folder that holds the {@link PersistedPaths}. */
    Path data() {
        return root.resolveSibling(nameOf(root) + ".data");
    }

    /** Returns the file that holds the {@link Retention.Term} of a replaced release. */
    Path termOf(Path folder) {
        return staging.resolve("term-" + nameOf(folder) + ".json");
    }

    /** Returns the file that lists the content of a release's folder, or of the folder that was set aside. */
    Path listingOf(Path folder) {
        return staging.resolve(folder.startsWith(releases()) ? "release-" + nameOf(folder) + ".json" : ASIDE_LISTING);
    }

    /** Returns the file that lists what {@code --check} has added to a release's folder. */
    Path additionsOf(Path folder) {
        return staging.resolve("additions-" + nameOf(folder) + ".json");
    }

    /** Returns the file that holds the {@link KnownFiles} of a release's folder. */
    Path digestsOf(Path folder) {
        return staging.resolve("digests-" + nameOf(folder));
    }

    /** Returns the file that lists what is at the output path now. */
    Path currentListing() throws IOException {
        return target().map(this::listingOf).orElse(staging.resolve(FollowedFolder.CURRENT));
    }

    /** Returns the folders that this follow has made, beginning with the newest. Some of them may no longer exist. */
    List<Path> ownFolders() throws IOException {
        return names(staging.resolve("")).stream()
                .map(it -> it.replaceFirst("^release-(.*)\\.json$", "$1"))
                .filter(RELEASE_NAME.asMatchPredicate())
                .sorted(Comparator.comparingLong(ReleaseLink::numberOf).reversed())
                .map(releases()::resolve)
                .toList();
    }

    /** Returns a free path for a release's folder. */
    Path nextFolder(String capsuleId) throws IOException {
        long last = Stream.concat(
                        names(releases()).stream(),
                        Stream.concat(target().stream(), ownFolders().stream()).map(ReleaseLink::nameOf))
                .filter(RELEASE_NAME.asMatchPredicate())
                .mapToLong(ReleaseLink::numberOf)
                .max()
                .orElse(0);
        return releases().resolve((last + 1) + "-" + capsuleId.substring(0, 8));
    }

    private static long numberOf(String name) {
        return Long.parseLong(name.substring(0, name.indexOf('-')));
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.map(ReleaseLink::nameOf).toList();
        }
    }

    /** Returns the folder that {@link #restore} can put back. */
    Optional<Path> previous() throws IOException {
        return recordedPrevious().filter(Files::isDirectory);
    }

    /** Returns the place of the previous release if somebody else has deleted its folder. The follow would have deleted its listing too. */
    Optional<Path> lostPrevious() throws IOException {
        return recordedPrevious()
                .filter(it -> it.startsWith(releases())
                        && Files.notExists(it, NOFOLLOW_LINKS)
                        && Files.exists(listingOf(it)));
    }

    private Optional<Path> recordedPrevious() throws IOException {
        Optional<Path> live = target();
        Path file = staging.resolve(PREVIOUS);
        return Optional.of(live.isPresent() && Files.exists(file) ? Files.readString(file) : "")
                .filter(it -> !it.isEmpty())
                .map(root::resolveSibling)
                .filter(it -> !live.equals(Optional.of(it)));
    }

    /**
     * Points the output path at a release's folder.
     *
     * @param beforeStep runs before each step, and throws if the switch must stop
     * @return the new path of whatever had to make way for the link
     */
    Optional<Path> switchTo(Path folder, Runnable beforeStep) throws IOException {
        Optional<Path> live = target();
        boolean occupied = live.isEmpty() && Files.exists(root, NOFOLLOW_LINKS);
        boolean empty = FileTrees.isRealFolder(root) && PathUtils.isEmptyDirectory(root);
        Optional<Path> aside = occupied && !empty ? Optional.of(freeAsidePath()) : Optional.empty();
        beforeStep.run();
        DurableFiles.replace(
                staging.resolve(PREVIOUS),
                started()
                        .filter(it -> live.isPresent() && !it.equals(folder))
                        .or(() -> live)
                        .or(() -> aside)
                        .map(it -> relative(it).toString())
                        .orElse("")
                        .getBytes(UTF_8));
        prepareLink(folder);
        beforeStep.run();
        Files.deleteIfExists(staging.resolve(FollowedFolder.ACKNOWLEDGED));
        Files.deleteIfExists(trialMarkOf(folder));
        Files.deleteIfExists(staging.resolve(HOLDER));
        if (live.isEmpty()) {
            moveListing(FollowedFolder.CURRENT, ASIDE_LISTING);
        }
        DurableFiles.syncParent(staging.resolve(PENDING_LINK));
        // No rename replaces a folder with a link, so the output path is missing for a moment during the first switch.
        if (aside.isPresent()) {
            DurableFiles.move(root, aside.get());
        } else if (empty) {
            Files.delete(root);
        }
        beforeStep.run();
        DurableFiles.commit(staging.resolve(PENDING_LINK), root);
        return aside;
    }

    /** Notes in the hook's acknowledgement which folder has started, because somebody may redirect the link before the next switch. */
    void rememberStarted() {
        try {
            Files.writeString(
                    staging.resolve(FollowedFolder.ACKNOWLEDGED),
                    target().map(ReleaseLink::nameOf).orElse(""));
        } catch (IOException _) {
            // On a full disk, the next switch takes the link's target for the previous release.
        }
    }

    /** Returns the folder for which the hook has last succeeded. */
    Optional<Path> started() throws IOException {
        Path file = staging.resolve(FollowedFolder.ACKNOWLEDGED);
        return Optional.of(Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "")
                .filter(RELEASE_NAME.asMatchPredicate())
                .map(releases()::resolve)
                .filter(Files::isDirectory);
    }

    /** Puts the previous folder back. This writes no file, so it also works on a full disk. */
    void restore(Path previous) throws IOException {
        Files.deleteIfExists(staging.resolve(HOLDER));
        if (previous.startsWith(releases())) {
            prepareLink(previous);
            DurableFiles.commit(staging.resolve(PENDING_LINK), root);
        } else {
            // If the process dies between these two renames, recover brings the link back.
            DurableFiles.rename(root, staging.resolve(PENDING_LINK));
            DurableFiles.commit(previous, root);
            moveListing(ASIDE_LISTING, FollowedFolder.CURRENT);
        }
    }

    /** Finishes a switch that was interrupted while the output path was missing, and gives any other up. */
    void recover() throws IOException {
        Path pending = staging.resolve(PENDING_LINK);
        if (Files.isSymbolicLink(pending) && Files.exists(root, NOFOLLOW_LINKS)) {
            Files.delete(pending);
        } else if (Files.isSymbolicLink(pending)) {
            DurableFiles.commit(pending, root);
        }
    }

    /** The link is relative, so that it also works in a container that mounts the parent folder elsewhere. */
    private void prepareLink(Path folder) throws IOException {
        Files.deleteIfExists(staging.resolve(PENDING_LINK));
        Files.createSymbolicLink(staging.resolve(PENDING_LINK), relative(folder));
    }

    private Path relative(Path folder) {
        return Objects.requireNonNull(root.getParent()).relativize(folder);
    }

    private Path freeAsidePath() {
        return Stream.iterate(1, number -> number + 1)
                .map(number -> root.resolveSibling(nameOf(root) + ".before-mesh-" + number))
                .filter(it -> !Files.exists(it, NOFOLLOW_LINKS))
                .findFirst()
                .orElseThrow();
    }

    private void moveListing(String from, String to) throws IOException {
        Files.deleteIfExists(staging.resolve(to));
        if (Files.exists(staging.resolve(from))) {
            DurableFiles.rename(staging.resolve(from), staging.resolve(to));
        }
    }
}
