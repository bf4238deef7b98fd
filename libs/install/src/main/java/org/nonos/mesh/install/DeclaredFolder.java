package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.install.migration.UnlistedVersions;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.ArchiveNames;

/**
 * Keeps an {@link AtomicFolder} named {@code current} in a folder that a node's settings declare. Other users read that folder, and nobody
 * is there to restart the follow if the volume is emptied. One thread at a time uses an object of this class.
 */
public final class DeclaredFolder implements AutoCloseable {
    /** The project's container images set this variable. */
    private static final String IMAGE_VARIABLE = "NODE_SERVICE";

    private record Open(FollowedFolder folder, AtomicFolder files) {}

    private final Path root;
    private final Path link;
    private final Path releases;
    private final Consumer<String> notes;
    private Optional<Open> open = Optional.empty();
    private String stagedId = "";

    /** @param notes is given the sentences for the node's log */
    public DeclaredFolder(Path root, Consumer<String> notes) {
        this.root = root;
        this.link = root.resolve("current");
        this.releases = root.resolve("current.releases");
        this.notes = notes;
    }

    /** Writes a capsule where no reader sees it yet. If the capsule is the installed one, its files are checked and repaired. */
    public void stage(Bytes32 capsule, Supplier<CapsuleContent> content) throws IOException, InterruptedException {
        Open it = open();
        boolean installed = it.folder().holds(capsule.hex());
        if (installed && it.files().verify(false)) {
            return;
        }
        stagedId = "";
        deleteFoldersWithoutListings();
        ReadJson read = new ReadJsonBuilder()
                .zoneId("declared")
                .version("0")
                .contentId(capsule.hex())
                .entries(1)
                .readId("")
                .kind("")
                .path("")
                .build();
        if (!it.files().stagePrevious(read)) {
            CapsuleContent files = content.get();
            if (ArchiveNames.isOpaque(files.name())
                    && it.folder().hasVersion()
                    && !it.files().isSingleFile()) {
                throw new InstallFailure("the archive " + files.name()
                        + " would replace all files there; have the version published as a folder or a ZIP file");
            }
            it.files().stage(read, files);
        }
        if (installed) {
            notes.accept("files in " + link + " were damaged or deleted, so the node writes that version again");
            it.files().commit(false);
        } else {
            stagedId = capsule.hex();
        }
    }

    /** Makes a capsule the current version. A repair of the installed version may have discarded what was staged. */
    public void show(Bytes32 capsule, Supplier<CapsuleContent> content) throws IOException, InterruptedException {
        Open it = open();
        if (!it.folder().holds(capsule.hex())) {
            if (!stagedId.equals(capsule.hex())
                    || it.files().candidate().filter(Files::notExists).isPresent()) {
                stage(capsule, content);
            }
            stagedId = "";
            it.files().commit(false);
            it.files().tidy();
        }
    }

    private Open open() throws IOException {
        createReadable(releases);
        if (Files.exists(link, NOFOLLOW_LINKS) && !Files.isSymbolicLink(link)) {
            throw new InstallFailure(link + " exists and is no symbolic link; move it away, and mount " + root
                    + " or its parent in other containers");
        }
        if (open.filter(it -> it.folder().isAttached()).isEmpty()) {
            close();
            if (FollowedFolder.isTaken(link)) {
                throw new InstallFailure("another node writes there; give each node its own folder or volume");
            }
            FollowedFolder folder = FollowedFolder.atomic(link, InstantSource.system());
            open = Optional.of(new Open(
                    folder,
                    new AtomicFolder(
                            folder,
                            new ReleaseFolder(folder, Optional.empty()),
                            new AtomicFolder.Terms(
                                    (_, _) -> false, false, new PersistedPaths(folder, List.of()), false, false),
                            notes)));
            folder.recover();
        }
        return open.orElseThrow();
    }

    /**
     * The declared folder's own mode decides who reads the versions, so it keeps that mode if it exists, and otherwise obeys the umask. In a
     * container, only the containers that mount the volume reach it, and their users are not known.
     */
    private void createReadable(Path folder) throws IOException {
        if (!Files.exists(folder, NOFOLLOW_LINKS)) {
            createReadable(Objects.requireNonNull(folder.getParent()));
            Files.createDirectories(folder);
            if (folder.equals(releases) || System.getenv(IMAGE_VARIABLE) != null) {
                CapsuleContent.makeReadable(folder);
            }
        }
    }

    private void deleteFoldersWithoutListings() throws IOException {
        try {
            UnlistedVersions.deleteReplaced(
                    root,
                    releases,
                    ReleaseLink.targetOf(link),
                    it -> ReleaseLink.linkFor(it).isPresent());
        } catch (FileSystemException e) {
            notes.accept("an old version could not be deleted, so delete it yourself: "
                    + FileText.plain(FileText.sentence(e)));
        }
    }

    @Override
    public void close() throws IOException {
        Optional<Open> closed = open;
        open = Optional.empty();
        stagedId = "";
        if (closed.isPresent()) {
            closed.get().folder().close();
        }
    }
}
