package org.nonos.mesh.ctl.get;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.file.DurableFiles;

/**
 * A folder that is kept at a zone's newest version. What it lacks is downloaded, the new listing is written as a journal, and only
 * then are files renamed into place; after a crash the journal is replayed. Only what matches the previous listing is replaced or deleted.
 */
public final class FollowedFolder implements AutoCloseable {

    /** How long replaced and deleted files stay recoverable, if there is room. */
    public static final Duration RETENTION = ReplacedFiles.RETENTION;

    private static final String CURRENT = "current.json";
    private static final String NEXT = "next.json";
    private static final String ACKNOWLEDGED = "acknowledged";

    private final Path root;
    private final Staging staging;
    private final ReplacedFiles replaced;
    private final Consumer<String> kept;
    private final Map<String, LocalTree.Checked> checked = new HashMap<>();
    private FileListing current = FileListing.EMPTY;

    /** @param kept is told each path that differs from the version because it is the user's */
    public FollowedFolder(Path output, InstantSource clock, Consumer<String> kept) throws IOException {
        this.root = Destination.absolute(output);
        if (Files.exists(root, NOFOLLOW_LINKS) && !Files.isDirectory(root)) {
            throw new CtlFailure(ExitCode.FAILED, output + " is no folder; name another with -o");
        }
        this.staging = Staging.open(root, "follow");
        this.replaced = new ReplacedFiles(staging.resolve("replaced"), clock, ReplacedFiles.MAX_BYTES);
        this.kept = kept;
    }

    /** Finishes an interrupted switch, which needs no node. Call it before {@link #update}. */
    public void recover() throws IOException {
        current = FileListing.read(staging.resolve(CURRENT));
        if (Files.exists(staging.resolve(NEXT))) {
            switchTo(FileListing.read(staging.resolve(NEXT)));
        }
    }

    public FollowOutcome update(ReadSession session, ReadJson read, boolean terminal)
            throws IOException, InterruptedException {
        return update(read, new NodeVersion(session, read, terminal));
    }

    /** Brings the folder to that version. */
    public FollowOutcome update(ReadJson read, VersionSource source) throws IOException, InterruptedException {
        if (!current.zoneId().equals(read.zoneId())) {
            forgetOtherZone();
        }
        if (current.supersedes(read)) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "only version " + read.version() + " was found; the folder stays at " + current.version());
        }
        Map<String, LocalTree.State> states = tree().survey();
        FollowOutcome done = new FollowOutcome(false, 0, 0, 0, Set.of(), Set.of(), Optional.empty());
        if (!current.contentId().equals(read.contentId())
                || states.containsValue(LocalTree.State.MISSING)
                || !Files.exists(root)) {
            FileListing next = new FollowPlan(tree(), states).prepare(read, source);
            Files.deleteIfExists(staging.resolve(ACKNOWLEDGED));
            next.write(staging.resolve(NEXT));
            done = switchTo(next);
            states = tree().survey();
        }
        replaced.prune(read.confirmedTimeMillis());
        return withKept(done, states);
    }

    /** Whether an update has ever completed in this folder. */
    public boolean hasVersion() {
        return !current.contentId().isEmpty();
    }

    /** Whether the last update brought this content. */
    public boolean holds(String contentId) {
        return current.contentId().equals(contentId);
    }

    Path root() {
        return root;
    }

    /** Whether an {@link UpdateHook} has succeeded since the last update began. */
    boolean isAcknowledged() {
        return Files.exists(staging.resolve(ACKNOWLEDGED));
    }

    void acknowledge() throws IOException {
        Files.write(staging.resolve(ACKNOWLEDGED), new byte[0]);
    }

    private FollowOutcome withKept(FollowOutcome done, Map<String, LocalTree.State> states) {
        Set<String> all = new TreeSet<>(done.kept());
        states.forEach((name, state) -> {
            if (state == LocalTree.State.KEPT && all.add(name) && done.updated()) {
                kept.accept(name);
            }
        });
        return new FollowOutcome(
                done.updated(), done.added(), done.changed(), done.removed(), all, done.adopted(), done.replaced());
    }

    private LocalTree tree() {
        return new LocalTree(root, staging, current, checked);
    }

    /** The other link's files would count as obsolete, and that link may have ended. Its subfolders alone are no obstacle. */
    private void forgetOtherZone() throws IOException {
        for (String name : current.paths()) {
            if (!FileListing.FOLDER.equals(current.entries().get(name)) && tree().isOurs(name)) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        root
                                + " follows another link, whose files would be deleted; name another folder with -o, or move this one away");
            }
        }
        current = FileListing.EMPTY;
    }

    private FollowOutcome switchTo(FileListing next) throws IOException {
        FollowOutcome done = new FolderSwitch(tree(), replaced, kept).run(next);
        DurableFiles.rename(staging.resolve(NEXT), staging.resolve(CURRENT));
        current = next;
        checked.clear();
        staging.discard();
        return done;
    }

    @Override
    public void close() throws IOException {
        if (Files.exists(staging.resolve(CURRENT)) || Files.exists(staging.resolve(NEXT))) {
            staging.keep();
        }
        staging.close();
    }
}
