package org.nonos.mesh.install;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.install.unpack.Unpacking;
import org.nonos.mesh.platform.file.FileSync;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.platform.file.UnixInode;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Fills the folder of a new release, and lists it without reading it again. The installed release is the donor of each file that has exactly
 * the bytes of the archive, and loses none of them. Code gets a hard link. Any other file is copied, because a program may write to it, and
 * that write must reach no other release. File systems such as XFS and Btrfs share the blocks of a copy too.
 */
final class ReleaseWriter implements Unpacking.FileWriter {

    private static final int BLOCK_BYTES = 64 * 1024;

    private record Placed(String fingerprint, Optional<Bytes32> digest, boolean executable, boolean linked) {}

    private final Path root;
    private final Optional<Path> donor;
    private final KnownFiles inDonor;
    private final boolean links;
    private final Supplier<byte[]> encodedDigests;
    private FileDigests digests = new FileDigests(new byte[0]);

    /** This is complete after {@link #finish}. */
    final KnownFiles written = new KnownFiles();

    private final Map<String, Placed> placed = new HashMap<>();

    /** Says for each folder of the donor whether it is reached without a link. */
    private final Map<String, Boolean> realFolders = new HashMap<>();

    private final byte[] expected = new byte[BLOCK_BYTES];
    private final byte[] found = new byte[BLOCK_BYTES];

    /** A new folder shows which owner, group and permissions a new file would get. */
    private Optional<UnixInode> model = Optional.empty();

    /**
     * @param links is false if a program will work in the folder before the release is accepted
     * @param encodedDigests is asked once the capsule has arrived
     */
    ReleaseWriter(Path root, Optional<Path> donor, KnownFiles inDonor, boolean links, Supplier<byte[]> encodedDigests) {
        this.links = links;
        this.inDonor = inDonor;
        this.encodedDigests = encodedDigests;
        this.root = root;
        this.donor = donor;
    }

    @Override
    public void write(ZipMember file, ArchiveBytes archive, String name, Path path) throws IOException {
        if (placed.isEmpty()) {
            model = UnixInode.of(root);
            digests = model.isPresent() ? new FileDigests(encodedDigests.get()) : digests;
        }
        Optional<Placed> taken =
                donor.isPresent() && model.isPresent() ? take(file, archive, name, path) : Optional.empty();
        placed.put(
                name,
                taken.isPresent()
                        ? taken.get()
                        : new Placed(
                                create(file, archive, path),
                                digests.of(file),
                                file.executable() && UnixModes.isExecutable(path),
                                false));
    }

    private String create(ZipMember file, ArchiveBytes archive, Path path) throws IOException {
        Fingerprint fingerprint = new Fingerprint();
        try (InputStream in = file.openChecked(archive);
                OutputStream out =
                        Files.newOutputStream(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int got = in.read(expected); got >= 0; got = in.read(expected)) {
                fingerprint.update(expected, got);
                out.write(expected, 0, got);
            }
        }
        if (file.executable()) {
            UnixModes.makeExecutable(path);
        }
        return fingerprint.text();
    }

    /** Returns nothing unless the donor has the file. */
    private Optional<Placed> take(ZipMember file, ArchiveBytes archive, String name, Path path) throws IOException {
        Path old = donor.orElseThrow().resolve(name);
        int mode = (model.orElseThrow().mode() & 0666) | (file.executable() ? 0111 : 0);
        Optional<UnixInode> inode = isRealFolder(LocalTree.parentOf(name))
                ? UnixInode.of(old).filter(it -> mayTake(it, file.bytes(), mode))
                : Optional.empty();
        if (inode.isEmpty()) {
            return Optional.empty();
        }
        try {
            Optional<String> known = digests.of(file).flatMap(it -> inDonor.fingerprintOf(inode.get(), it));
            Optional<String> fingerprint = known.isPresent() ? known : compare(file, archive, old);
            if (fingerprint.isEmpty()) {
                return Optional.empty();
            }
            boolean linked = links
                    && LocalFiles.isCode(name, file.executable())
                    && !(file.executable() && Databases.isDatabase(old));
            if (linked) {
                Files.createLink(path, old);
            } else {
                Files.copy(old, path, NOFOLLOW_LINKS);
            }
            if (linked || UnixInode.of(old).equals(inode)) {
                return Optional.of(new Placed(fingerprint.get(), digests.of(file), file.executable(), linked));
            }
        } catch (FileSystemException _) {
            // The donor is unreadable, or the disk has no hard links.
        }
        Files.deleteIfExists(path);
        return Optional.empty();
    }

    /** Nobody may have had more rights to write the file than to write a new one. */
    private boolean mayTake(UnixInode old, long bytes, int mode) {
        UnixInode fresh = model.orElseThrow();
        return old.regular()
                && old.bytes() == bytes
                && old.user() == fresh.user()
                && old.group() == fresh.group()
                && old.mode() == mode;
    }

    private boolean isRealFolder(String name) {
        Boolean real = realFolders.get(name);
        if (real == null) {
            real = (name.isEmpty() || isRealFolder(LocalTree.parentOf(name)))
                    && FileTrees.isRealFolder(donor.orElseThrow().resolve(name));
            realFolders.put(name, real);
        }
        return real;
    }

    /** Compares every byte, because a publisher or a program can choose a file's checksums. */
    private Optional<String> compare(ZipMember file, ArchiveBytes archive, Path old) throws IOException {
        Fingerprint fingerprint = new Fingerprint();
        try (InputStream wanted = file.openChecked(archive);
                InputStream present = Files.newInputStream(old, NOFOLLOW_LINKS)) {
            for (int got = wanted.read(expected); got >= 0; got = wanted.read(expected)) {
                if (!Arrays.equals(expected, 0, got, found, 0, present.readNBytes(found, 0, got))) {
                    return Optional.empty();
                }
                fingerprint.update(expected, got);
            }
        }
        return Optional.of(fingerprint.text());
    }

    /** Makes the folder durable, and lists it. What did not pass through this writer, such as a link, is read now. */
    FileListing finish(ReadJson read) throws IOException {
        Walk walk = new Walk();
        Files.walkFileTree(root, walk);
        FileSync.all(walk.unsynced);
        return new FileListing(
                String.valueOf(read.zoneId()),
                String.valueOf(read.version()),
                read.contentId(),
                walk.entries,
                walk.origins,
                walk.stamps,
                Set.of());
    }

    private final class Walk extends SimpleFileVisitor<Path> {
        final Map<String, String> entries = new HashMap<>();
        final Map<String, String> origins = new HashMap<>();
        final Map<String, String> stamps = new HashMap<>();
        final List<Path> unsynced = new ArrayList<>();

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            unsynced.add(folder);
            if (!folder.equals(root)) {
                entries.put(SystemPaths.relative(root, folder), FileListing.FOLDER);
                origins.put(SystemPaths.relative(root, folder), FileListing.FOLDER);
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            String name = SystemPaths.relative(root, file);
            Placed known = placed.get(name);
            if (known == null) {
                known = new Placed(
                        FileListing.fingerprint(file),
                        Optional.empty(),
                        attributes.isRegularFile() && UnixModes.isExecutable(file),
                        false);
            }
            entries.put(name, known.fingerprint());
            origins.put(name, known.executable() ? FileListing.EXECUTABLE : "");
            if (attributes.isRegularFile()) {
                stamps.put(name, LocalTree.stamp(attributes));
            }
            Optional<UnixInode> inode = known.digest().flatMap(_ -> UnixInode.of(file));
            if (inode.isPresent()) {
                written.add(inode.get(), known.digest().orElseThrow(), known.fingerprint());
            }
            if (!known.linked()) {
                unsynced.add(file);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
