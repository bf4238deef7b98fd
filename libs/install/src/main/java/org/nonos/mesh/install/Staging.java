package org.nonos.mesh.install;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.install.unpack.Unpacking;
import org.nonos.mesh.platform.file.DiskProbe;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileLocks;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.MountPoints;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.platform.file.UnixGroups;
import org.nonos.mesh.platform.name.NameRules;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneEntry;

/** The private folder in which a download grows, on the target's file system. It outlives its process, and one process at a time has it. */
public final class Staging implements AutoCloseable {

    private static final String CONTENT_ID = "content-id";
    private static final String RELEASE = "is-release";
    private static final String LOCK = "lock";
    private static final String MARKER_PREFIX = "id-";

    private final Path folder;
    private final FileChannel lock;
    private final Path target;
    final Listings listings = new Listings();

    private @Nullable NameRules rules;
    private @Nullable Path groupFolder;
    private boolean kept;
    private Optional<ReleaseWriter> writer = Optional.empty();
    private long reserveBytes;
    private @Nullable Reclaimer reclaimer;

    /** Deletes expendable files of at least this size, and returns true. If there are not enough, it deletes nothing. */
    @FunctionalInterface
    interface Reclaimer {
        boolean free(long bytes) throws IOException;
    }

    private Staging(Path folder, FileChannel lock, Path target) {
        this.target = target;
        this.folder = folder;
        this.lock = lock;
    }

    /** Beside the target; inside it if it is a mount point, or if its parent is read-only. */
    static Path locate(Path target, String verb) throws IOException {
        Path parent = Objects.requireNonNullElse(target.getParent(), target);
        boolean inside = Files.isDirectory(target, NOFOLLOW_LINKS)
                && !(Files.isWritable(parent)
                        && Files.getFileStore(parent).equals(Files.getFileStore(target))
                        && !MountPoints.of(target).equals(target));
        String hash = Hashes.domain(
                        "staging", String.valueOf(target.getFileName()).getBytes(UTF_8))
                .hex();
        return (inside ? target : parent).resolve(".mesh-" + verb + "-" + hash.substring(0, 16));
    }

    /** @param target an absolute path */
    static Staging open(Path target, String verb) throws IOException {
        Path folder = locate(target, verb);
        try {
            PrivateFiles.createFolder(folder);
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder, NOFOLLOW_LINKS) || !isOwn(folder)) {
                throw new InstallFailure(
                        folder + " is not a folder of this user; remove it, or choose another place with -o");
            }
        } catch (IOException e) {
            throw new InstallFailure("cannot write " + target + ": " + FileText.why(e));
        }
        FileChannel lock = FileChannel.open(folder.resolve(LOCK), CREATE, WRITE, NOFOLLOW_LINKS);
        if (FileLocks.tryLock(lock).isEmpty()) {
            lock.close();
            throw new InstallFailure("another mesh " + verb + " is writing " + target + "; wait for it, or end it"
                    + (verb.equals("follow")
                            ? ". If it is a kept job, add --keep to replace it, or end it with mesh service forget"
                            : ""));
        }
        return new Staging(folder, lock, target);
    }

    /** Returns whether another process has the target's staging folder. */
    static boolean isTaken(Path target, String verb) throws IOException {
        try (FileChannel lock = FileChannel.open(locate(target, verb).resolve(LOCK), WRITE, NOFOLLOW_LINKS)) {
            return FileLocks.tryLock(lock).isEmpty();
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    private static boolean isOwn(Path folder) throws IOException {
        Path probe = Files.createTempFile(folder, "owner", "");
        try {
            return Files.getOwner(probe).equals(Files.getOwner(folder));
        } finally {
            Files.delete(probe);
        }
    }

    /** Returns an empty file with a random name, which tells this folder from one at the same path on another disk. */
    Path marker() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            Optional<Path> found = files.filter(
                            it -> String.valueOf(it.getFileName()).startsWith(MARKER_PREFIX))
                    .findFirst();
            return found.isPresent()
                    ? found.get()
                    : Files.createFile(folder.resolve(MARKER_PREFIX + UUID.randomUUID()));
        }
    }

    public NameRules rules() throws IOException {
        if (rules == null) {
            rules = DiskProbe.rules(folder, target);
        }
        return rules;
    }

    public boolean holdsLinks() throws IOException {
        return DiskProbe.holdsLinks(folder);
    }

    /** Where the download goes. */
    public Path content() {
        return folder.resolve("content");
    }

    /** Gives later downloads this folder's group if it is setgid. The default is the target, or its parent while the target is absent. */
    void inheritGroupOf(Path other) {
        groupFolder = other;
    }

    /** Creates an empty {@link #content}, whose files get the group that they would get at their destination. */
    public Path createContent() throws IOException {
        Path model = Objects.requireNonNullElse(
                groupFolder, Files.isDirectory(target) ? target : Objects.requireNonNull(folder.getParent()));
        if (UnixGroups.inheritedIn(model).equals(UnixGroups.inheritedIn(folder)) || !createContentIn(model)) {
            UnixGroups.inherit(Files.createDirectory(content()), model);
        }
        return content();
    }

    /** Sets or removes what {@link #unpack} hands the files to. */
    void writeWith(Optional<ReleaseWriter> next) {
        writer = next;
    }

    /** Returns whether the release that is being written lets only the owner read this file. */
    boolean isOwnerOnly(String name) {
        return writer.filter(it -> it.ownerOnly.contains(name)).isPresent();
    }

    /** Writes an archive's files into a new {@link #content}. */
    public Unpacking.Written unpack(Unpacking unpacking, LongConsumer progress) throws IOException {
        Path content = createContent();
        return writer.isPresent()
                ? unpacking.writeInto(content, rules(), writer.get(), progress)
                : unpacking.writeInto(content, rules(), false, progress);
    }

    /** A user who is not a member of a folder's group can get that group only by creating something inside the folder. */
    private boolean createContentIn(Path model) throws IOException {
        // The name is always the same, so the next download removes what a crash has left.
        Path empty = model.resolve(folder.getFileName() + "0");
        try {
            Files.deleteIfExists(empty);
            Files.createDirectory(empty);
        } catch (FileSystemException notWritable) {
            return false;
        }
        try {
            DurableFiles.rename(empty, content());
        } catch (FileSystemException onAnotherDisk) {
            Files.deleteIfExists(empty);
            return false;
        }
        // Others may write to that folder, and could have put something else under the name.
        if (FileTrees.isRealFolder(content()) && PathUtils.isEmptyDirectory(content()) && isOwn(content())) {
            return true;
        }
        FileTrees.delete(content());
        return false;
    }

    /** Of what was downloaded, each folder before what it contains. */
    List<String> names() throws IOException {
        Path content = content();
        try (Stream<Path> paths = Files.exists(content) ? Files.walk(content) : Stream.empty()) {
            return paths.skip(1)
                    .map(path -> SystemPaths.relative(content, path))
                    .sorted(ZoneEntry.PATH_ORDER)
                    .toList();
        }
    }

    Path resolve(String name) {
        return folder.resolve(name);
    }

    /** Whether the path is this folder under any spelling. Shared files must never be moved into it. */
    boolean isAt(Path path) throws IOException {
        return Files.isDirectory(path, NOFOLLOW_LINKS) && Files.isSameFile(path, folder);
    }

    /** Keeps what an earlier download of the same content has left, and discards anything else. */
    public void prepare(String contentId) throws IOException {
        Path id = folder.resolve(CONTENT_ID);
        if (!Files.exists(id)
                || !Files.exists(content())
                || !Files.readString(id, ISO_8859_1).equals(contentId)) {
            discard();
            createContent();
            Files.writeString(id, contentId);
        }
    }

    /** Records whether the download is a release, so that a switch still knows it after a crash. */
    void markRelease(boolean release) throws IOException {
        if (release) {
            Files.write(folder.resolve(RELEASE), new byte[0]);
        } else {
            Files.deleteIfExists(folder.resolve(RELEASE));
        }
    }

    boolean holdsRelease() {
        return Files.exists(folder.resolve(RELEASE));
    }

    /** @param reserveBytes the room to make beyond that for a download */
    void reclaimWith(Reclaimer reclaimer, long reserveBytes) {
        this.reserveBytes = reserveBytes;
        this.reclaimer = reclaimer;
    }

    /** Tries to have this many bytes free, and returns false if there is not enough to delete. */
    boolean makeRoom(long bytes) throws IOException {
        if (reclaimer == null) {
            return false;
        }
        FileStore disk = Files.getFileStore(folder);
        long missing = bytes - disk.getUsableSpace();
        return missing <= 0 || disk.getTotalSpace() == 0 || reclaimer.free(missing);
    }

    public void requireSpace(long bytes) throws IOException {
        if (!makeRoom(bytes + reserveBytes)) {
            // The download may still fit without the reserve.
            makeRoom(bytes);
        }
        FreeSpace.require(Objects.requireNonNull(folder.toAbsolutePath().getParent()), bytes);
    }

    /** Before files are moved out: what then remains is not the beginning of a download. */
    void endDownload() throws IOException {
        Files.deleteIfExists(folder.resolve(CONTENT_ID));
    }

    public void discard() throws IOException {
        endDownload();
        Files.deleteIfExists(folder.resolve(StagedNames.JOURNAL));
        if (Files.exists(content(), NOFOLLOW_LINKS)) {
            FileTrees.delete(content());
        }
    }

    /** Makes {@link #close} leave everything. */
    void keep() {
        kept = true;
    }

    /** Removes the folder unless it holds a download to resume. */
    @Override
    public void close() throws IOException {
        try (lock) {
            boolean resumable = Files.exists(folder.resolve(CONTENT_ID))
                    && Files.isDirectory(content())
                    && !PathUtils.isEmptyDirectory(content());
            if (!kept && !resumable) {
                ScratchFolder.remove(folder, lock);
            }
        } catch (DirectoryNotEmptyException e) {
            // The next command has taken it over.
        }
    }
}
