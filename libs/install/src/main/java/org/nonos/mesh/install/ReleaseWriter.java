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
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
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
 * the bytes of the archive, and loses none of them. Such a file gets a hard link, because a change to it would be carried from one release
 * to the other anyway. An SQLite database is copied, because it must have only one real path.
 */
final class ReleaseWriter implements Unpacking.FileWriter {

    private static final int BLOCK_BYTES = 64 * 1024;

    /** @param linkedAs is the stamp with which the donor's file was compared, if the file has a hard link */
    private record Placed(
            String fingerprint, Optional<Bytes32> digest, boolean executable, Optional<String> linkedAs) {}

    private final Path root;
    private final Optional<Path> donor;
    private final KnownFiles inDonor;
    private final boolean links;
    private final Supplier<byte[]> encodedDigests;
    private FileDigests digests = new FileDigests(new byte[0]);

    /** This is complete after {@link #finish}. */
    final KnownFiles written = new KnownFiles();

    private final Map<String, Placed> placed = new HashMap<>();

    /** Only their owner may read these files. */
    final Set<String> ownerOnly = new HashSet<>();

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
        if (file.ownerOnly()) {
            ownerOnly.add(name);
        }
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
                                Optional.empty()));
    }

    private String create(ZipMember file, ArchiveBytes archive, Path path) throws IOException {
        Fingerprint fingerprint = new Fingerprint();
        try (InputStream in = file.openChecked(archive);
                OutputStream out = Unpacking.create(file, path)) {
            for (int got = in.read(expected); got >= 0; got = in.read(expected)) {
                fingerprint.update(expected, got);
                out.write(expected, 0, got);
            }
        }
        if (file.executable() && !file.ownerOnly()) {
            UnixModes.makeExecutable(path);
        }
        return fingerprint.text();
    }

    /** Returns nothing unless the donor has the file. */
    private Optional<Placed> take(ZipMember file, ArchiveBytes archive, String name, Path path) throws IOException {
        Path old = donor.orElseThrow().resolve(name);
        int mode = ((model.orElseThrow().mode() & 0666) | (file.executable() ? 0111 : 0))
                & (file.ownerOnly() ? 0700 : 0777);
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
            boolean linked = links && !(file.bytes() % Databases.SMALLEST_BYTES == 0 && Databases.isDatabase(old));
            if (linked) {
                Files.createLink(path, old);
            } else {
                Files.copy(old, path, NOFOLLOW_LINKS);
            }
            if (linked || UnixInode.of(old).equals(inode)) {
                return Optional.of(new Placed(
                        fingerprint.get(),
                        digests.of(file),
                        file.executable(),
                        Optional.of(LocalTree.stamp(file.bytes(), inode.get().modified()))
                                .filter(_ -> linked)));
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
                        Optional.empty());
            }
            entries.put(name, known.fingerprint());
            origins.put(
                    name,
                    known.executable()
                            ? FileListing.EXECUTABLE
                            : ownerOnly.contains(name) ? FileListing.OWNER_ONLY : "");
            // The running application may have written to a linked file since the comparison.
            String stamp = known.linkedAs().orElseGet(() -> LocalTree.stamp(attributes));
            if (attributes.isRegularFile()) {
                stamps.put(name, stamp);
            }
            Optional<UnixInode> inode = known.digest().flatMap(_ -> UnixInode.of(file));
            if (inode.filter(it -> stamp.equals(LocalTree.stamp(it.bytes(), it.modified())))
                    .isPresent()) {
                written.add(inode.get(), known.digest().orElseThrow(), known.fingerprint());
            }
            if (known.linkedAs().isEmpty()) {
                unsynced.add(file);
            }
            return FileVisitResult.CONTINUE;
        }
    }
}
