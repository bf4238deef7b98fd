package org.nonos.mesh.ctl.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.zip.ZipException;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.capsule.zip.ZipMember;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.platform.name.NameRules;
import org.nonos.mesh.platform.name.Substitute;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.ZoneEntry;

/**
 * Writes the files of a stranger's ZIP archive into an empty folder. {@link #plan} judges the whole directory before anything is
 * written, so only a damaged file or the disk can stop {@link #writeInto}. No link is ever created, so no path can lead through one.
 */
public final class Unpacking {

    private static final int MAX_PATH_CHARS = 4_095;

    /** Most disks give at least one such block to each file and folder. */
    private static final int BLOCK_BYTES = 4_096;

    private static final String PACK_AGAIN = "ask its publisher to pack it again";
    private static final String USE_ANOTHER_TOOL = "ask its publisher to publish the folder itself, or save the archive"
            + " with mesh get CAPSULE -o FILE.zip and unpack it with another tool";

    private record LocalFile(ZipMember member, String path) {}

    /** Its message is a clause about the archive, and the remedy applies to a capsule. */
    private static final class Refusal extends ZipException {
        private static final long serialVersionUID = 1L;

        private final String remedy;

        Refusal(String clause, String remedy) {
            super(clause);
            this.remedy = remedy;
        }
    }

    private final ArchiveBytes archive;

    /** Each folder is followed by all that it contains. */
    private final List<ZipMember> members;

    private final long diskBytes;

    private Unpacking(ArchiveBytes archive, List<ZipMember> members, long diskBytes) {
        this.archive = archive;
        this.members = members;
        this.diskBytes = diskBytes;
    }

    /**
     * @param compressed whether the user asked to unpack any ZIP; mesh itself compresses nothing, so its archives cannot expand
     * @throws ZipException with a clause that says why the archive is refused
     */
    public static Unpacking plan(ArchiveBytes archive, boolean compressed) throws ZipException {
        ZipLimits limits = ZipLimits.unpacking(archive.length());
        List<ZipMember> members = index(archive, limits)
                .members()
                .filter(member -> !member.path().isEmpty())
                .sorted(Comparator.comparing(ZipMember::path, ZoneEntry.PATH_ORDER))
                .toList();
        long storedBytes = 0;
        long diskBytes = 0;
        String previous = "";
        for (ZipMember member : members) {
            check(member, previous, compressed);
            storedBytes += member.storedBytes();
            diskBytes +=
                    BLOCK_BYTES * (Math.ceilDiv(member.bytes(), BLOCK_BYTES) + newFolders(previous, member.path()));
            if (storedBytes > archive.length()) {
                throw new Refusal("its files overlap each other", PACK_AGAIN);
            }
            if (diskBytes > limits.maxBytes()) {
                throw new Refusal("it expands to more than " + (limits.maxBytes() >> 20) + " MiB", USE_ANOTHER_TOOL);
            }
            previous = member.path();
        }
        return new Unpacking(archive, members, diskBytes);
    }

    private static ZipIndex index(ArchiveBytes archive, ZipLimits limits) throws Refusal {
        byte[] salt = new byte[32];
        new SecureRandom().nextBytes(salt);
        return switch (ZipIndex.read(archive, Bytes32.of(salt), limits)) {
            case Decoded.Ok<ZipIndex>(ZipIndex index) -> index;
            case Decoded.Refused<ZipIndex>(String code, String detail) ->
                throw new Refusal(
                        detail,
                        switch (code) {
                            case ZipIndex.NOT_ZIP ->
                                "save it as a file without --unpack, or ask its publisher for a ZIP";
                            case ZipIndex.TOO_LARGE -> USE_ANOTHER_TOOL;
                            default -> PACK_AGAIN;
                        });
        };
    }

    private static void check(ZipMember member, String previous, boolean compressed) throws Refusal {
        String path = member.path();
        if (member.link()) {
            throw new Refusal(
                    member.describe("is a symbolic link"),
                    "ask its publisher to publish the folder itself, or to use zip without -y");
        }
        if (member.deflated() && !compressed) {
            throw new Refusal(
                    "it is compressed, so it was not packed by mesh", "use mesh get or mesh follow with --unpack");
        }
        if (path.length() - (member.isFolder() ? 1 : 0) > MAX_PATH_CHARS) {
            throw new Refusal(member.describe("has a path of more than " + MAX_PATH_CHARS + " characters"), PACK_AGAIN);
        }
        if (!previous.endsWith("/") && path.startsWith(previous + "/")) {
            throw new Refusal(member.describe("needs a folder where the archive has a file"), PACK_AGAIN);
        }
    }

    /** Counts the folders that this path needs and the one before it did not. An archive need not list them. */
    private static long newFolders(String previous, String path) {
        int common = 0;
        while (common < Math.min(previous.length(), path.length()) && previous.charAt(common) == path.charAt(common)) {
            common++;
        }
        return path.chars().skip(common).filter(it -> it == '/').count();
    }

    /** Turns a refusal of {@link #plan} or {@link #writeInto} into the sentence for a capsule. */
    public static CtlFailure capsuleFailure(ZipException refusal) {
        return new CtlFailure(
                ExitCode.FAILED,
                "the capsule cannot be unpacked, because " + refusal.getMessage() + "; "
                        + (refusal instanceof Refusal known ? known.remedy : PACK_AGAIN));
    }

    /** Returns the room that the files and folders need, in whole blocks. */
    public long diskBytes() {
        return diskBytes;
    }

    /** Returns the sum of the files' expanded sizes. */
    public long bytes() {
        return members.stream().mapToLong(ZipMember::bytes).sum();
    }

    /**
     * Fills an empty folder, and creates it if necessary. After a failure, the caller deletes what was written.
     *
     * @param secret whether only the owner may read what is in it
     * @param progress is told after each file how many bytes have been written
     * @return the names that the disk could not hold
     * @throws ZipException if a file is damaged
     */
    public List<Substitute> writeInto(Path folder, NameRules rules, boolean secret, LongConsumer progress)
            throws IOException {
        if (!Files.isDirectory(folder, NOFOLLOW_LINKS)) {
            createFolder(folder, secret);
        }
        List<Substitute> substitutes = new ArrayList<>();
        List<LocalFile> files = createFolders(folder, new NameMapping(rules, substitutes::add), secret);
        // In this order the archive is read once from its beginning to its end.
        files.sort(Comparator.comparingLong(file -> file.member().headerAt()));
        long done = 0;
        for (LocalFile file : files) {
            Path path = folder.resolve(file.path());
            try (InputStream in = file.member().openChecked(archive)) {
                done += Files.copy(in, path);
            }
            if (secret) {
                PrivateFiles.restrict(path, file.member().executable());
            } else if (file.member().executable()) {
                UnixModes.makeExecutable(path);
            }
            progress.accept(done);
        }
        return substitutes;
    }

    /** Creates every folder, and returns the files with their local paths. */
    private List<LocalFile> createFolders(Path root, NameMapping names, boolean secret) throws IOException {
        List<LocalFile> files = new ArrayList<>();
        String lastFolder = "";
        for (ZipMember member : members) {
            String path = member.path();
            String local =
                    member.isFolder() ? names.next(path.substring(0, path.length() - 1)) + "/" : names.next(path);
            String folder = local.substring(0, local.lastIndexOf('/') + 1);
            if (!lastFolder.startsWith(folder)) {
                createBelow(root, folder, secret);
                lastFolder = folder;
            }
            if (!member.isFolder()) {
                // Sharing the string saves memory in an archive of many files.
                files.add(new LocalFile(member, local.equals(path) ? path : local));
            }
        }
        return files;
    }

    /** The root is never created again: if somebody deleted it, the new one would lack files and pass for whole. */
    private static void createBelow(Path root, String folder, boolean secret) throws IOException {
        Path made = root;
        for (Path name : root.getFileSystem().getPath(folder)) {
            made = made.resolve(name);
            if (!Files.isDirectory(made, NOFOLLOW_LINKS)) {
                createFolder(made, secret);
            }
        }
    }

    private static void createFolder(Path folder, boolean secret) throws IOException {
        Files.createDirectory(folder);
        if (secret) {
            PrivateFiles.restrict(folder, true);
        }
    }
}
