package org.nonos.mesh.install.unpack;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.zip.ZipException;
import org.nonos.mesh.capsule.zip.ArchiveBytes;
import org.nonos.mesh.capsule.zip.ZipIndex;
import org.nonos.mesh.capsule.zip.ZipLimits;
import org.nonos.mesh.capsule.zip.ZipMember;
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
 * written, so only a damaged file or the disk can stop {@link #writeInto}. Links are created last, so nothing is written or read
 * through one.
 */
public final class Unpacking {

    private static final int MAX_PATH_CHARS = 4_095;

    /** Most disks give at least one such block to each file and folder. */
    private static final int BLOCK_BYTES = 4_096;

    private static final int COMPARED_BYTES = 16 * 1024;

    private static final String PACK_AGAIN = "ask its publisher to pack it again";
    private static final String USE_ANOTHER_TOOL = "ask its publisher to publish the folder itself, or save the archive"
            + " with mesh get CAPSULE -o FILE.zip and unpack it with another tool";

    /** Says whether links may be created. It is asked only if the archive has some. */
    @FunctionalInterface
    public interface LinkSupport {
        boolean isPresent() throws IOException;
    }

    /**
     * Says where the written folder may behave differently from the one that was packed.
     *
     * @param substitutes are the names that the disk could not hold
     * @param leavingLinks lead to nothing within the folder, and are given with their targets
     * @param linksCopied whether copies have taken the place of links
     */
    public record Written(List<Substitute> substitutes, SortedMap<String, String> leavingLinks, boolean linksCopied) {}

    /** Puts one file of the archive in its place. */
    @FunctionalInterface
    public interface FileWriter {
        /** @param name is the file's path within the folder that is being filled */
        void write(ZipMember file, ArchiveBytes archive, String name, Path path) throws IOException;
    }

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

    private final ArchiveLinks links;

    private Unpacking(ArchiveBytes archive, List<ZipMember> members, ArchiveLinks links) {
        this.archive = archive;
        this.members = members;
        this.links = links;
    }

    /** Plans for a disk that holds links, and refuses links that leave the folder. */
    public static Unpacking plan(ArchiveBytes archive, boolean compressed) throws IOException {
        return plan(archive, compressed, false, () -> true);
    }

    /**
     * @param compressed whether the user asked to unpack any ZIP; mesh itself compresses nothing, so its archives cannot expand
     * @param outsideLinks whether the reader allows links that lead to nothing within the archive
     * @throws ZipException with a clause that says why the archive is refused
     */
    public static Unpacking plan(ArchiveBytes archive, boolean compressed, boolean outsideLinks, LinkSupport support)
            throws IOException {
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
            diskBytes += roomFor(member, previous);
            if (storedBytes > archive.length()) {
                throw new Refusal("its files overlap each other", PACK_AGAIN);
            }
            if (diskBytes > limits.maxBytes()) {
                throw new Refusal("it expands to more than " + (limits.maxBytes() >> 20) + " MiB", USE_ANOTHER_TOOL);
            }
            previous = member.path();
        }
        ArchiveLinks links = planLinks(archive, members, support);
        if (!outsideLinks) {
            requireInside(links);
        }
        return new Unpacking(archive, members, links);
    }

    private static void requireInside(ArchiveLinks links) throws IOException {
        Optional<ZipMember> leaving = links.findLeaving();
        if (leaving.isPresent()) {
            throw new Refusal(
                    leaving.get()
                            .describe(
                                    "is a symbolic link to %.200s, which is not in the capsule and could be one of your own files"
                                            .formatted(links.targetOf(leaving.get())
                                                    .replaceAll("\\p{C}", " "))),
                    "if you trust its publisher, add --allow-outside-links, or allow=outside-links to a follow in the node's settings");
        }
    }

    private static long roomFor(ZipMember member, String previous) {
        return BLOCK_BYTES * (Math.ceilDiv(member.bytes(), BLOCK_BYTES) + newFolders(previous, member.path()));
    }

    private static ArchiveLinks planLinks(ArchiveBytes archive, List<ZipMember> members, LinkSupport support)
            throws IOException {
        if (members.stream().noneMatch(ArchiveLinks::isLink)) {
            return ArchiveLinks.none();
        }
        if (support.isPresent()) {
            return ArchiveLinks.of(members, archive);
        }
        for (ZipMember member : members) {
            if (member.link()) {
                throw unsupportedLink(member);
            }
        }

        return ArchiveLinks.none();
    }

    static ZipException unsupportedLink(ZipMember link) {
        return new Refusal(
                link.describe("is a symbolic link that cannot be created here"),
                "choose another disk, or ask its publisher to publish the folder itself, without --keep-links");
    }

    /** Returns a salt for {@link ZipIndex#read}. */
    public static Bytes32 randomSalt() {
        byte[] salt = new byte[Bytes32.LENGTH];
        new SecureRandom().nextBytes(salt);
        return Bytes32.of(salt);
    }

    private static ZipIndex index(ArchiveBytes archive, ZipLimits limits) throws Refusal {
        return switch (ZipIndex.read(archive, randomSalt(), limits)) {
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

        if (member.deflated() && !compressed) {
            throw new Refusal(
                    "it is compressed, so it was not packed by mesh", "use mesh get or mesh follow with --unpack");
        }
        if (path.length() - (member.isFolder() ? 1 : 0) > MAX_PATH_CHARS) {
            throw new Refusal(member.describe("has a path of more than " + MAX_PATH_CHARS + " characters"), PACK_AGAIN);
        }
        if (!previous.endsWith("/") && path.startsWith(previous + "/")) {
            throw new Refusal(member.describe("needs a folder where the archive has a file or a link"), PACK_AGAIN);
        }
    }

    /** Counts the folders that this path needs and the one before it did not. An archive need not list them. */
    private static long newFolders(String previous, String path) {
        return path.chars()
                .skip(commonChars(previous, path))
                .filter(it -> it == '/')
                .count();
    }

    private static int commonChars(String previous, String path) {
        int common = 0;
        while (common < Math.min(previous.length(), path.length()) && previous.charAt(common) == path.charAt(common)) {
            common++;
        }
        return common;
    }

    /** Turns a refusal of {@link #plan} or {@link #writeInto} into the sentence for a capsule. */
    public static String sentence(ZipException refusal) {
        return "the capsule cannot be unpacked, because " + refusal.getMessage() + "; "
                + (refusal instanceof Refusal known ? known.remedy : PACK_AGAIN);
    }

    /** Returns the room that the files and folders need, in whole blocks. */
    public long diskBytes() {
        long bytes = 0;
        String previous = "";
        for (ZipMember member : members) {
            if (links.createsLinkAt(member)) {
                bytes += BLOCK_BYTES * (1 + newFolders(previous, member.path()));
            } else if (!links.replaces(member)) {
                bytes += roomFor(member, previous);
            }
            previous = member.path();
        }
        return bytes;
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
     * @throws ZipException if a file is damaged, or a marked copy has other bytes than its original
     */
    public Written writeInto(Path folder, NameRules rules, boolean secret, LongConsumer progress) throws IOException {
        return writeInto(folder, rules, secret, (file, _, _, path) -> write(file, path, secret), progress);
    }

    /** Does the same for a folder that is not secret, but leaves the regular files to this writer. */
    public Written writeInto(Path folder, NameRules rules, FileWriter writer, LongConsumer progress)
            throws IOException {
        return writeInto(folder, rules, false, writer, progress);
    }

    private Written writeInto(Path folder, NameRules rules, boolean secret, FileWriter writer, LongConsumer progress)
            throws IOException {
        if (!Files.isDirectory(folder, NOFOLLOW_LINKS)) {
            createFolder(folder, secret);
        }
        List<Substitute> substitutes = new ArrayList<>();
        Map<String, String> renamed = createFolders(folder, new NameMapping(rules, substitutes::add), secret);
        UnaryOperator<String> local = path -> renamed.getOrDefault(path, path);
        long done = 0;
        for (ZipMember file : filesInReadingOrder()) {
            Optional<String> original = links.originalOf(file);
            if (original.isPresent()) {
                requireSame(file, folder.resolve(local.apply(original.get())));
            } else if (!file.link()) {
                String name = local.apply(file.path());
                writer.write(file, archive, name, folder.resolve(name));
            }
            done += file.bytes();
            progress.accept(done);
        }
        return new Written(
                substitutes,
                links.create(folder, local),
                links.isEmpty() && members.stream().anyMatch(ArchiveLinks::isLink));
    }

    /** In this order the archive is read from its beginning to its end, once for the originals and once for their copies. */
    private List<ZipMember> filesInReadingOrder() {
        return members.stream()
                .filter(member -> !member.isFolder())
                .sorted(Comparator.comparing(links::replaces).thenComparingLong(ZipMember::headerAt))
                .toList();
    }

    /** Creates the empty file. One that only its owner may read has that mode from the first moment. */
    public static OutputStream create(ZipMember file, Path path) throws IOException {
        return Channels.newOutputStream(Files.newByteChannel(
                path,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                UnixModes.initial(path, file.ownerOnly() ? (file.executable() ? 0700 : 0600) : 0666)));
    }

    private void write(ZipMember file, Path path, boolean secret) throws IOException {
        try (InputStream in = file.openChecked(archive);
                OutputStream out = create(file, path)) {
            in.transferTo(out);
        }
        if (secret) {
            PrivateFiles.restrict(path, file.executable());
        } else if (file.executable() && !file.ownerOnly()) {
            UnixModes.makeExecutable(path);
        }
    }

    /** Equal checksums would not do, because the archive's author can choose them. */
    private void requireSame(ZipMember copy, Path original) throws IOException {
        try (InputStream claimed = copy.openChecked(archive);
                InputStream written = Files.newInputStream(original)) {
            byte[] block;
            do {
                block = claimed.readNBytes(COMPARED_BYTES);
                if (!Arrays.equals(block, written.readNBytes(COMPARED_BYTES))) {
                    throw ArchiveLinks.differs(copy);
                }
            } while (block.length > 0);
        }
    }

    /** Creates every folder, and returns the local paths that differ from those in the archive. */
    private Map<String, String> createFolders(Path root, NameMapping names, boolean secret) throws IOException {
        Map<String, String> renamed = new HashMap<>();
        String lastFolder = "";
        String previous = "";
        for (ZipMember member : members) {
            boolean link = links.createsLinkAt(member);
            if (links.replaces(member) && !link) {
                continue;
            }
            String path = ArchiveLinks.nameOf(member);
            if (!links.isEmpty()) {
                // A link may lead to a folder that the archive does not list.
                for (int end = path.indexOf('/', commonChars(previous, path));
                        end >= 0;
                        end = path.indexOf('/', end + 1)) {
                    place(path.substring(0, end), names, renamed);
                }
            }
            String local = place(path, names, renamed) + (member.isFolder() && !link ? "/" : "");
            String folder = local.substring(0, local.lastIndexOf('/') + 1);
            if (!lastFolder.startsWith(folder)) {
                createBelow(root, folder, secret);
                lastFolder = folder;
            }
            previous = member.path();
        }
        return renamed;
    }

    private static String place(String path, NameMapping names, Map<String, String> renamed) {
        String local = names.next(path);
        if (!local.equals(path)) {
            renamed.put(path, local);
        }
        return local;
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
