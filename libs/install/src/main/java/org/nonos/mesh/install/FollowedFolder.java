package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.install.migration.FolderMigrations;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileSync;
import org.nonos.mesh.platform.file.MountPoints;
import org.nonos.mesh.platform.migration.NewerFormatException;

/**
 * A folder that is kept at a zone's newest version. What it lacks is downloaded, the new listing is written as a journal, and only
 * then are files renamed into place; after a crash the journal is replayed. Only what matches the previous listing is replaced or deleted.
 * With {@code --atomic}, this class only holds the lock and the state, and {@link AtomicFolder} installs the releases.
 */
public final class FollowedFolder implements AutoCloseable {

    /** How long replaced and deleted files stay recoverable, if there is room. */
    public static final Duration RETENTION = ReplacedFiles.RETENTION;

    static final String VERB = "follow";

    static final String CURRENT = "current.json";
    private static final String NEXT = "next.json";
    private static final String EXPECTED = "expected";
    static final String ACKNOWLEDGED = "acknowledged";
    private static final String SET_ASIDE = "kept";

    /** An update needs this much room for its journals and folders, besides that for a second listing. */
    static final long RESERVE_BYTES = 256 * 1024;

    private final Path root;
    private final Path mountPoint;
    private final Path marker;
    private final Runnable beforeStep;
    private final Staging staging;
    private Closeable dependent = () -> {};
    private final ReleaseLink link;
    private final boolean atomic;
    private final ReplacedFiles replaced;
    private final Consumer<String> kept;
    private final Map<String, LocalTree.Checked> checked = new HashMap<>();
    private FileListing current = FileListing.EMPTY;
    private boolean missedMoves;

    /** The folders that blocked the last update, and the content that it was to bring. */
    private Set<Path> unwritable = Set.of();

    private String attemptedContentId = "";

    /** @param kept is told each path that differs from the version because it is the user's */
    public FollowedFolder(Path output, InstantSource clock, Consumer<String> kept) throws IOException {
        this(output, clock, kept, () -> {});
    }

    /** Opens the output path of a follow with {@code --atomic}. A path that such a follow has made stays atomic however it is opened. */
    public static FollowedFolder atomic(Path output, InstantSource clock) throws IOException {
        return new FollowedFolder(output, true, clock, _ -> {}, () -> {});
    }

    /** @param beforeStep runs before each change to the folder; tests interrupt an update with it */
    FollowedFolder(Path output, InstantSource clock, Consumer<String> kept, Runnable beforeStep) throws IOException {
        this(output, false, clock, kept, beforeStep);
    }

    FollowedFolder(Path output, boolean atomic, InstantSource clock, Consumer<String> kept, Runnable beforeStep)
            throws IOException {
        this.beforeStep = beforeStep;
        this.root = atomic ? OutputPath.forAtomic(output) : OutputPath.of(output);
        if (Files.exists(root, NOFOLLOW_LINKS)
                && !Files.isDirectory(root)
                && ReleaseLink.targetOf(root).isEmpty()) {
            throw new InstallFailure(output + " is not a folder; name another one with -o");
        }
        this.staging = Staging.open(root, VERB);
        migrate(staging);
        this.link = new ReleaseLink(root, staging);
        link.recover();
        this.atomic = atomic || link.target().isPresent();
        this.mountPoint = findMountPoint();
        this.marker = staging.marker();
        this.replaced = new ReplacedFiles(staging.resolve("replaced"), clock, ReplacedFiles.MAX_BYTES);
        this.kept = kept;
    }

    /** After a failure, the lock is released and the state stays. */
    private static void migrate(Staging staging) throws IOException {
        try {
            FolderMigrations.run(staging.resolve(""));
        } catch (IOException e) {
            staging.keep();
            staging.close();
            if (e instanceof NewerFormatException) {
                throw new InstallFailure(String.valueOf(e.getMessage()));
            }
            throw e;
        }
    }

    /** Returns whether a follow has the folder open. */
    public static boolean isTaken(Path output) throws IOException {
        return hasState(output) && Staging.isTaken(OutputPath.of(output), VERB);
    }

    /** Returns whether an update has ever begun to change the folder that is now at this path. */
    static boolean hasState(Path output) throws IOException {
        return hasStateFile(output, CURRENT)
                || hasStateFile(output, NEXT)
                || hasStateFile(output, EXPECTED)
                || hasStateFile(output, ReleaseLink.PREVIOUS);
    }

    static boolean hasStateFile(Path output, String name) throws IOException {
        Path parent = Objects.requireNonNullElse(output.toAbsolutePath().getParent(), output);
        return Files.isDirectory(parent)
                && Files.exists(Staging.locate(OutputPath.of(output), VERB).resolve(name));
    }

    FollowedDisk.Place place() {
        return new FollowedDisk.Place(mountPoint.toString(), String.valueOf(marker.getFileName()));
    }

    /** Returns whether the path still leads to the folder that was opened. If not, this object must be closed. */
    public boolean isAttached() {
        try {
            return Files.exists(marker) && findMountPoint().equals(mountPoint);
        } catch (IOException e) {
            return false;
        }
    }

    private Path findMountPoint() throws IOException {
        return MountPoints.of(atomic ? Objects.requireNonNull(root.getParent()) : root);
    }

    /** Returns whether each release gets a folder of its own. */
    public boolean isAtomic() {
        return atomic;
    }

    ReleaseLink link() {
        return link;
    }

    /** Runs before each change to the output, and throws if the disk has gone. */
    void beginStep() {
        beforeStep.run();
        requireAttached(Files.exists(marker));
    }

    void requireAttached() {
        requireAttached(isAttached());
    }

    private void requireAttached(boolean attached) {
        if (!attached) {
            throw new InstallFailure(
                    InstallFailure.Kind.TRANSIENT,
                    "the disk of " + root + " was removed or replaced; mount it, and run the command again");
        }
    }

    /** Finishes an interrupted switch, which needs no node. Call it before {@link #update}. */
    public void recover() throws IOException {
        requireAttached();
        link.recover();
        FileListing found =
                atomic ? staging.listings.read(link.currentListing()) : FileListing.read(link.currentListing());
        if (!holds(found.contentId())) {
            checked.clear();
        }
        current = found;
        if (Files.exists(staging.resolve(NEXT))) {
            reserveRoom();
            switchTo(FileListing.read(staging.resolve(NEXT)), kept);
        }
    }

    /** Refuses a read of another link, or of an older version than the folder has. */
    public void admit(ReadJson read) throws IOException {
        // The disk may have been elsewhere since the last round, so its own listing counts.
        recover();
        if (!current.zoneId().equals(read.zoneId())) {
            forgetOtherZone();
        }
        if (current.supersedes(read)) {
            throw new InstallFailure(
                    InstallFailure.Kind.TRANSIENT,
                    "only version " + read.version() + " was found; the folder stays at " + current.version());
        }
    }

    /** Brings the folder to that version. */
    public FollowOutcome update(ReadJson read, VersionSource source) throws IOException, InterruptedException {
        admit(read);
        Map<String, LocalTree.State> states = tree().survey();
        if (read.contentId().equals(attemptedContentId)
                && !unwritable.isEmpty()
                && unwritable.stream().allMatch(FolderSwitch::isLocked)) {
            // The same files would be downloaded in vain.
            return withKept(FollowOutcome.unchanged(unwritable), states);
        }
        FollowOutcome done = FollowOutcome.unchanged(Set.of());
        if (!current.contentId().equals(read.contentId())
                || states.containsValue(LocalTree.State.MISSING)
                || !Files.exists(root)) {
            done = commit(stage(new FollowPlan(tree(), states, FollowPlan.Mode.SHARED), read, source), kept);
            if (missedMoves) {
                FollowPlan again = new FollowPlan(tree(), tree().survey(), FollowPlan.Mode.SHARED_WITHOUT_MOVES);
                done = done.plus(commit(stage(again, read, source), kept));
            }
            unwritable = done.unwritable();
            attemptedContentId = read.contentId();
            states = tree().survey();
        }
        replaced.prune(read.confirmedTimeMillis());
        return withKept(done, states);
    }

    /** Downloads a version, and returns the listing that the folder will have after {@link #commit}. */
    FileListing stage(FollowPlan plan, ReadJson read, VersionSource source) throws IOException, InterruptedException {
        reserveRoom();
        return plan.prepare(read, source, this::requireAttached);
    }

    /** The hook has to run again for other files, but not for a new version of the same files, or when a missing file is restored. */
    FollowOutcome commit(FileListing next, Consumer<String> onKept) throws IOException {
        requireAttached();
        if (!(holds(next.contentId()) || current.hasSameFiles(next))
                || !current.entries().equals(next.entries())) {
            Files.deleteIfExists(staging.resolve(ACKNOWLEDGED));
        }
        next.write(staging.resolve(NEXT));
        return switchTo(next, onKept);
    }

    private void reserveRoom() throws IOException {
        if (Files.exists(replaced.folder()) && Files.exists(staging.resolve(CURRENT))) {
            long bytes = RESERVE_BYTES + 2 * Files.size(staging.resolve(CURRENT));
            staging.reclaimWith(replaced::free, bytes);
            staging.makeRoom(bytes);
        }
    }

    /** Whether an update has ever completed in this folder. */
    public boolean hasVersion() {
        return !current.contentId().isEmpty();
    }

    /** Whether the last update brought this content. */
    public boolean holds(String contentId) {
        return current.contentId().equals(contentId);
    }

    /** Identifies the version that the folder holds. */
    public record Installed(String zoneId, String version, String contentId) {}

    /** Returns nothing if the folder has no version, or if the last update had to skip some paths. */
    public Optional<Installed> installed() {
        return hasVersion() && !holds(FileListing.INCOMPLETE)
                ? Optional.of(new Installed(current.zoneId(), current.version(), current.contentId()))
                : Optional.empty();
    }

    public Path root() {
        return root;
    }

    /** Returns the path of a file that lies with the folder's own state. */
    public Path stateFile(String name) {
        return staging.resolve(name);
    }

    /** Keeps the folder's state even if no version is ever installed. */
    public void keepState() {
        staging.keep();
    }

    /** Records that a kept job waits for its first version here, so that the job does not take the empty place for a missing disk. */
    public void expectVersion() throws IOException {
        DurableFiles.replace(staging.resolve(EXPECTED), new byte[0]);
    }

    public boolean expectsVersion() {
        return Files.exists(staging.resolve(EXPECTED));
    }

    /** Returns whether the hook has succeeded since the folder got its present content. */
    public boolean isAcknowledged() {
        return Files.exists(staging.resolve(ACKNOWLEDGED));
    }

    public void acknowledge() throws IOException {
        Files.write(staging.resolve(ACKNOWLEDGED), new byte[0]);
        link.rememberStarted();
    }

    /** Returns where an atomic folder sets local files aside. Nothing is ever deleted there. */
    ReplacedFiles setAside() {
        return new ReplacedFiles(staging.resolve(SET_ASIDE), replaced.clock(), Long.MAX_VALUE);
    }

    ReplacedFiles replaced() {
        return replaced;
    }

    private FollowOutcome withKept(FollowOutcome done, Map<String, LocalTree.State> states) {
        Set<String> all = new TreeSet<>(done.kept());
        states.forEach((name, state) -> {
            if (state == LocalTree.State.KEPT && all.add(name) && done.updated()) {
                kept.accept(name);
            }
        });
        return new FollowOutcome(
                done.updated(),
                done.added(),
                done.changed(),
                done.removed(),
                all,
                done.adopted(),
                done.replaced(),
                done.moved(),
                done.unwritable());
    }

    LocalTree tree() {
        return new LocalTree(root, staging, current, checked);
    }

    /** The other link's files would count as obsolete, and that link may have ended. Its subfolders alone are no obstacle. */
    private void forgetOtherZone() throws IOException {
        for (String name : current.paths()) {
            if (!FileListing.FOLDER.equals(current.entries().get(name)) && tree().isOurs(name)) {
                throw new InstallFailure(
                        root
                                + " follows another link, whose files would be deleted; name another folder with -o, or move this one away");
            }
        }
        current = FileListing.EMPTY;
    }

    private FollowOutcome switchTo(FileListing next, Consumer<String> onKept) throws IOException {
        FolderSwitch change = new FolderSwitch(tree(), replaced, onKept, this::beginStep);
        FollowOutcome done = change.run(next);
        if (change.postponed().isEmpty()) {
            DurableFiles.rename(staging.resolve(NEXT), staging.resolve(CURRENT));
            current = next;
        } else {
            current = next.reverting(change.postponed(), current, FileListing.INCOMPLETE);
            current.write(staging.resolve(CURRENT));
            Files.delete(staging.resolve(NEXT));
        }
        // The journal must not come back after a power failure, when the files that it needs are gone.
        FileSync.all(List.of(staging.resolve("")));
        missedMoves = change.hasMissedMoves();
        Moves.forget(staging);
        checked.clear();
        staging.discard();
        return done;
    }

    /** Has this object closed with the folder, and closes the one that was given before. */
    void closeWith(Closeable other) throws IOException {
        Closeable earlier = dependent;
        dependent = other;
        earlier.close();
    }

    @Override
    public void close() throws IOException {
        try {
            closeWith(() -> {});
        } catch (IOException _) {
            // The next follow compares the folders again.
        }
        if (!Files.exists(marker)
                || expectsVersion()
                || Files.exists(staging.resolve(SET_ASIDE))
                || Files.exists(replaced.folder())
                || Files.exists(staging.resolve(CURRENT))
                || Files.exists(staging.resolve(NEXT))
                || !link.ownFolders().isEmpty()) {
            staging.keep();
        }
        staging.close();
    }
}
