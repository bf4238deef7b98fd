package org.nonos.mesh.gateway.service.volume;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.platform.file.DiskProbe;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileLocks;
import org.nonos.mesh.platform.file.FileSync;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.follow.ArchiveNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the versions of one follow in a folder. The link alone says which version is current, so one rename is the whole switch.
 *
 * <pre>
 *   current -&gt; current.releases/8-5f30c827
 *   current.releases/7-439f8b72    stays for programs that still read it.
 *   .mesh-node/                    has the lock, and the stamps of each folder that the node has made.
 * </pre>
 *
 * One thread at a time uses an object of this class.
 */
final class VolumeFolder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeFolder.class);
    private static final Pattern VERSION_NAME = Pattern.compile("\\d{1,18}-[0-9a-f]{8}");

    /** Folders that cannot be deleted would otherwise fill the volume unnoticed. */
    private static final int MAX_VERSIONS = 64;

    private final Path root;
    private final Path link;
    private final Path releases;
    private final Path own;
    private final LongSupplier freeBytes;
    private final Map<Bytes32, String> staged = new BoundedMap<>(MAX_VERSIONS);
    private @Nullable FileChannel lock;

    VolumeFolder(Path root, LongSupplier freeBytes) {
        this.root = root;
        this.link = root.resolve("current");
        this.releases = root.resolve("current.releases");
        this.own = root.resolve(".mesh-node");
        this.freeBytes = freeBytes;
    }

    /** Ensures that a folder holds the capsule's files, whole and unedited. The link stays as it is. */
    void stage(Bytes32 capsule, Supplier<CapsuleContent> content) throws IOException {
        open();
        staged.remove(capsule);
        // An undo gets a new folder, because a web server would take the older file times for a reason to answer 304.
        long currentNumber = VERSION_NAME.matcher(current()).matches() ? numberOf(current()) : 0;
        for (String name : versions()) {
            if (name.endsWith(suffixOf(capsule)) && numberOf(name) >= currentNumber) {
                FileStamps stamps = FileStamps.read(own.resolve(name));
                if (stamps.capsuleId().equals(capsule.hex()) && stamps.match(releases.resolve(name))) {
                    staged.put(capsule, name);
                    return;
                }
                if (current().equals(name)) {
                    LOG.warn("files in {} were edited or deleted, so the node writes that version again", link);
                }
            }
        }
        staged.put(capsule, write(capsule, content.get()));
    }

    /** Points the link at a staged capsule. The link is relative, so that it works wherever a container mounts the volume. */
    void show(Bytes32 capsule) throws IOException {
        String name = staged.get(capsule);
        if (name == null || !FileTrees.isRealFolder(releases.resolve(name))) {
            throw new IOException("the version's folder has just been deleted");
        }
        if (!current().equals(name)) {
            Path pending = own.resolve("link");
            Files.deleteIfExists(pending);
            Files.createSymbolicLink(pending, root.relativize(releases.resolve(name)));
            DurableFiles.commit(pending, link);
        }
    }

    /** Somebody may have emptied the volume, so the folders and the lock are checked each time. */
    private void open() throws IOException {
        createReadable(root);
        if (Files.exists(link, NOFOLLOW_LINKS) && !Files.isSymbolicLink(link)) {
            throw new IOException(link + " exists and is no symbolic link; move it away, and mount " + root
                    + " or its parent in other containers");
        }
        for (Path folder : List.of(releases, own)) {
            createReadable(folder);
            if (!FileTrees.isRealFolder(folder)) {
                throw new IOException(folder + " is not a folder; move it away");
            }
        }
        if (lock == null || !Files.exists(own.resolve("lock"))) {
            close();
            FileChannel channel = FileChannel.open(
                    own.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE, NOFOLLOW_LINKS);
            try {
                if (FileLocks.tryLock(channel).isEmpty()) {
                    throw new IOException("another node writes there; give each node its own folder or volume");
                }
            } catch (IOException e) {
                channel.close();
                throw e;
            }
            lock = channel;
        }
    }

    /** A folder that exists keeps its mode, so that the operator can restrict who reads the versions. */
    private static void createReadable(Path folder) throws IOException {
        if (!Files.exists(folder, NOFOLLOW_LINKS)) {
            createReadable(Objects.requireNonNull(folder.getParent()));
            makeReadable(Files.createDirectories(folder));
        }
    }

    /** The reading program runs as another user, so the node's umask must not apply. */
    private static void makeReadable(Path path) throws IOException {
        if (!Files.isSymbolicLink(path) && (UnixModes.of(path) & 0044) != 0044) {
            UnixModes.set(path, (UnixModes.of(path) & 0100) == 0 ? 0644 : 0755);
        }
    }

    private String write(Bytes32 capsule, CapsuleContent content) throws IOException {
        refuseOpaqueArchive(content.name());
        String name = (1
                        + names(releases).stream()
                                .mapToLong(VolumeFolder::numberOf)
                                .max()
                                .orElse(0))
                + suffixOf(capsule);
        Path part = own.resolve("part");
        deleteIfExists(part);
        prune(2);
        try {
            content.writeInto(part, DiskProbe.rules(own, releases.resolve(name)), this::makeRoom);
            seal(capsule, part).write(own.resolve(name));
            DurableFiles.commit(part, releases.resolve(name));
            return name;
        } finally {
            deleteIfExists(part);
        }
    }

    private void refuseOpaqueArchive(String capsuleName) throws IOException {
        if (ArchiveNames.isOpaque(capsuleName)
                && versions().contains(current())
                && FileStamps.read(own.resolve(current())).stamps().size() > 1) {
            throw new IOException("the archive " + capsuleName
                    + " would replace all files there; have the version published as a folder or a ZIP file");
        }
    }

    private static FileStamps seal(Bytes32 capsule, Path folder) throws IOException {
        List<Path> paths;
        try (Stream<Path> walk = Files.walk(folder)) {
            paths = walk.toList();
        }
        for (Path path : paths) {
            makeReadable(path);
        }
        FileSync.all(paths);
        return FileStamps.of(capsule, folder, paths);
    }

    private void makeRoom(long bytes) throws IOException {
        if (freeBytes.getAsLong() < bytes) {
            prune(1);
        }
        if (freeBytes.getAsLong() < bytes) {
            throw new IOException("the version needs " + DiskRoom.text(bytes) + ", and only "
                    + DiskRoom.text(freeBytes.getAsLong()) + " are free; the volume must have room for two versions");
        }
    }

    /** The stamps are deleted last, because a folder without them counts as somebody else's. */
    private void prune(int kept) throws IOException {
        for (String name : versions().stream().skip(kept).toList()) {
            try {
                deleteIfExists(releases.resolve(name));
                Files.delete(own.resolve(name));
            } catch (IOException _) {
                LOG.warn(
                        "{} cannot be deleted, probably because another user has written there; mount the volume read-only for that user",
                        releases.resolve(name));
            }
        }
        if (versions().size() >= MAX_VERSIONS) {
            throw new IOException("too many old versions in " + releases + " cannot be deleted; delete them yourself");
        }
    }

    private static void deleteIfExists(Path path) throws IOException {
        if (Files.exists(path, NOFOLLOW_LINKS)) {
            FileTrees.delete(path);
        }
    }

    /** Returns the names of the node's own folders. The current one comes first, and then the newest. */
    private List<String> versions() throws IOException {
        String current = current();
        return names(own).stream()
                .sorted(Comparator.<String, Boolean>comparing(current::equals)
                        .thenComparingLong(VolumeFolder::numberOf)
                        .reversed())
                .toList();
    }

    /** Returns the name of the folder to which the link leads, or an empty text. */
    private String current() throws IOException {
        Path target = Files.isSymbolicLink(link) ? root.resolve(Files.readSymbolicLink(link)) : root;
        return releases.equals(target.getParent()) ? String.valueOf(target.getFileName()) : "";
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.map(it -> String.valueOf(it.getFileName()))
                    .filter(VERSION_NAME.asMatchPredicate())
                    .toList();
        }
    }

    private static long numberOf(String name) {
        return Long.parseLong(name.substring(0, name.indexOf('-')));
    }

    private static String suffixOf(Bytes32 capsule) {
        return "-" + capsule.hex().substring(0, 8);
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
            lock = null;
        }
    }
}
