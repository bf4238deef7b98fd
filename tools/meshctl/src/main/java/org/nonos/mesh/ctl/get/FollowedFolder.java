package org.nonos.mesh.ctl.get;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;

/**
 * A folder that is kept at a zone's newest version. A version is downloaded whole, its listing is written as a journal, and only
 * then are files renamed into place; after a crash the journal is replayed. Only what matches the previous listing is replaced or deleted.
 */
public final class FollowedFolder implements AutoCloseable {

    private static final String CURRENT = "current.json";
    private static final String NEXT = "next.json";

    private final Path root;
    private final Staging staging;
    private final Consumer<String> kept;
    private FileListing current = FileListing.EMPTY;

    /** @param kept is told each path that differs from the version because it is the user's */
    public FollowedFolder(Path output, Consumer<String> kept) throws IOException {
        this.root = Destination.absolute(output);
        if (Files.exists(root, NOFOLLOW_LINKS) && !Files.isDirectory(root)) {
            throw new CtlFailure(ExitCode.FAILED, output + " is no folder; name another with -o");
        }
        this.staging = Staging.open(root, "follow");
        this.kept = kept;
    }

    /** Finishes an interrupted switch, which needs no node. Call it before {@link #update}. */
    public void recover() throws IOException {
        current = FileListing.read(staging.resolve(CURRENT));
        if (Files.exists(staging.resolve(NEXT))) {
            switchTo(FileListing.read(staging.resolve(NEXT)));
        }
    }

    /** Returns false if the folder had this version already. */
    public boolean update(ReadSession session, ReadJson read, boolean terminal)
            throws IOException, InterruptedException {
        if (!current.zoneId().equals(read.zoneId())) {
            forgetOtherZone();
        }
        if (current.supersedes(read)) {
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "only version " + read.version() + " was found; the folder stays at " + current.version());
        }
        if (current.contentId().equals(read.contentId()) && !lacksFiles()) {
            return false;
        }
        new ZoneDownload(session, staging, terminal).run(read);
        FileListing next = plan(read);
        next.write(staging.resolve(NEXT));
        switchTo(next);
        return true;
    }

    /** Its files would count as obsolete, and its link may have ended. */
    private void forgetOtherZone() throws IOException {
        for (String name : current.paths()) {
            if (isOurs(name)) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        root
                                + " follows another link, whose files would be deleted; name another folder with -o, or move this one away");
            }
        }
        current = FileListing.EMPTY;
    }

    private boolean lacksFiles() throws IOException {
        for (String name : current.entries().keySet()) {
            if (!Files.exists(root.resolve(name), NOFOLLOW_LINKS) && isInside(name)) {
                return true;
            }
        }
        return !Files.exists(root);
    }

    private FileListing plan(ReadJson read) throws IOException {
        Map<String, String> entries = new HashMap<>();
        try (Stream<Path> paths = Files.walk(staging.content())) {
            for (Iterator<Path> each = paths.skip(1).iterator(); each.hasNext(); ) {
                Path staged = each.next();
                String name = staging.content().relativize(staged).toString();
                // As after mesh get, or in a renamed folder. Later on, an equal file is one that the user has added.
                boolean adopted =
                        current.equals(FileListing.EMPTY) && isInside(name) && isSame(staged, root.resolve(name));
                boolean foreign = !adopted && Files.exists(root.resolve(name), NOFOLLOW_LINKS) && !isOurs(name);
                entries.put(name, foreign ? FileListing.FOREIGN : FileListing.fingerprint(staged));
            }
        }
        return new FileListing(
                String.valueOf(read.zoneId()), String.valueOf(read.version()), read.contentId(), entries);
    }

    /** Every step can be repeated. */
    private void switchTo(FileListing next) throws IOException {
        staging.endDownload();
        if (Files.exists(root)) {
            for (String name : current.paths().reversed()) {
                removeIfObsolete(name, next.entries().get(name));
            }
            for (String name : next.paths()) {
                place(name);
            }
        } else if (Files.exists(staging.content())) {
            Files.move(staging.content(), root);
        }
        Files.move(staging.resolve(NEXT), staging.resolve(CURRENT), ATOMIC_MOVE);
        current = next;
        staging.discard();
    }

    private void removeIfObsolete(String name, @Nullable String successor) throws IOException {
        String written = current.entries().get(name);
        boolean sameKind =
                successor != null && FileListing.FOLDER.equals(successor) == FileListing.FOLDER.equals(written);
        Path path = root.resolve(name);
        if (sameKind || FileListing.FOREIGN.equals(written) || !Files.exists(path, NOFOLLOW_LINKS)) {
            return;
        }
        if (isOurs(name) && (!Files.isDirectory(path) || PathUtils.isEmptyDirectory(path))) {
            Files.delete(path);
        } else if (successor == null) {
            kept.accept(name);
        }
    }

    private void place(String name) throws IOException {
        Path from = staging.content().resolve(name);
        Path to = root.resolve(name);
        if (!Files.exists(from) || !isInside(name)) {
            return;
        }
        if (!Files.exists(to, NOFOLLOW_LINKS)) {
            Files.move(from, to);
        } else if (!isSame(from, to)) {
            if (!Files.isDirectory(to) && isOurs(name)) {
                Destination.replace(from, to);
            } else {
                kept.accept(name);
            }
        }
    }

    private static boolean isSame(Path staged, Path placed) throws IOException {
        return Files.isDirectory(staged)
                ? Files.isDirectory(placed, NOFOLLOW_LINKS)
                : Files.isRegularFile(placed, NOFOLLOW_LINKS)
                        && Files.isReadable(placed)
                        && Files.isExecutable(staged) == Files.isExecutable(placed)
                        && Files.mismatch(staged, placed) < 0;
    }

    private boolean isOurs(String name) throws IOException {
        String written = current.entries().get(name);
        return written != null && isInside(name) && written.equals(FileListing.fingerprint(root.resolve(name)));
    }

    /** Whether only real folders lead to the path. */
    private boolean isInside(String name) throws IOException {
        for (Path parent = Path.of(name).getParent(); parent != null; parent = parent.getParent()) {
            Path folder = root.resolve(parent);
            if (!Files.isDirectory(folder, NOFOLLOW_LINKS) || (parent.getNameCount() == 1 && staging.isAt(folder))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        if (Files.exists(staging.resolve(CURRENT)) || Files.exists(staging.resolve(NEXT))) {
            staging.keep();
        }
        staging.close();
    }
}
