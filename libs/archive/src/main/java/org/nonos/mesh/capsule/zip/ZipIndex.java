package org.nonos.mesh.capsule.zip;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Finds the members of a ZIP archive by name. It keeps eight bytes for each, a hash of the name and the place of its record, where
 * ZIP libraries keep every record in memory. Immutable.
 */
public final class ZipIndex {

    public static final int MAX_MEMBERS = 1 << 20;

    private static final int OFFSET_BITS = 28;
    private static final long OFFSET_MASK = (1L << OFFSET_BITS) - 1;
    private static final int END_SIGNATURE = 0x06054b50;
    private static final int END_BYTES = 22;
    private static final int MAX_COMMENT_BYTES = 0xffff;
    private static final int LOCATOR_SIGNATURE = 0x07064b50;
    private static final int LOCATOR_BYTES = 20;
    private static final int END64_SIGNATURE = 0x06064b50;
    private static final int END64_BYTES = 56;

    /** @param end the position of the end record that describes it */
    private record Directory(long members, long start, long bytes, long end) {}

    private final ArchiveBytes archive;
    private final Bytes32 salt;
    private final long start;
    private final long[] keys;

    private ZipIndex(ArchiveBytes archive, Bytes32 salt, Directory directory) {
        this.archive = archive;
        this.salt = salt;
        this.start = directory.start();
        this.keys = new long[(int) directory.members()];
    }

    public static boolean isZip(ArchiveBytes archive) {
        return archive.slice(0, Integer.BYTES)
                .filter(it -> it.getInt() == ZipMember.HEADER_SIGNATURE)
                .isPresent();
    }

    /** @param salt depends on all of the archive, so that its author cannot choose names whose hashes collide */
    public static Decoded<ZipIndex> read(ArchiveBytes archive, Bytes32 salt) {
        Optional<Directory> directory = findDirectory(archive)
                .filter(it -> it.start() + it.bytes() == it.end())
                .filter(it -> it.members() >= 0 && it.members() <= archive.length() / ZipMember.RECORD_BYTES);
        if (directory.isEmpty()) {
            return damaged();
        }
        return directory.get().members() > MAX_MEMBERS
                ? tooLarge()
                : new ZipIndex(archive, salt, directory.get())
                        .fill(directory.get().end());
    }

    /** APPNOTE §4.3.14 to §4.3.16. */
    private static Optional<Directory> findDirectory(ArchiveBytes archive) {
        int tailBytes = (int) Math.min(archive.length(), END_BYTES + MAX_COMMENT_BYTES);
        long tailAt = archive.length() - tailBytes;
        ByteBuffer tail = archive.slice(tailAt, tailBytes).orElseThrow();
        for (int at = tailBytes - END_BYTES; at >= 0; at--) {
            if (tail.getInt(at) == END_SIGNATURE) {
                Directory narrow = new Directory(
                        tail.getChar(at + 10),
                        Integer.toUnsignedLong(tail.getInt(at + 16)),
                        Integer.toUnsignedLong(tail.getInt(at + 12)),
                        tailAt + at);
                return archive.slice(tailAt + at - LOCATOR_BYTES, LOCATOR_BYTES)
                        .filter(locator -> locator.getInt(0) == LOCATOR_SIGNATURE)
                        .flatMap(locator -> zip64Directory(archive, locator.getLong(8)))
                        .or(() -> Optional.of(narrow));
            }
        }
        return Optional.empty();
    }

    private static Optional<Directory> zip64Directory(ArchiveBytes archive, long at) {
        return archive.slice(at, END64_BYTES)
                .filter(end -> end.getInt(0) == END64_SIGNATURE)
                .map(end -> new Directory(end.getLong(32), end.getLong(48), end.getLong(40), at));
    }

    private Decoded<ZipIndex> fill(long end) {
        long at = start;
        for (int i = 0; i < keys.length; i++) {
            if (at - start > OFFSET_MASK) {
                return tooLarge();
            }
            switch (ZipMember.read(archive, at)) {
                case Decoded.Ok<ZipMember>(ZipMember member) -> {
                    keys[i] = hash(member.name()) | (at - start);
                    at = member.nextAt();
                }
                case Decoded.Refused<ZipMember>(String code, String detail) -> {
                    return Decoded.refused(code, detail);
                }
            }
        }
        // Other readers ignore the count, and would see files that this index lacks.
        if (at != end) {
            return damaged();
        }
        Arrays.sort(keys);
        return IntStream.range(1, keys.length)
                .filter(i -> (keys[i] & ~OFFSET_MASK) == (keys[i - 1] & ~OFFSET_MASK))
                .mapToObj(i -> memberAt(start + (keys[i] & OFFSET_MASK)))
                .filter(member -> !find(member.name()).equals(Optional.of(member)))
                .findFirst()
                .map(repeated -> ZipMember.<ZipIndex>refused(repeated.name(), "appears twice"))
                .orElse(Decoded.ok(this));
    }

    public Optional<ZipMember> find(String name) {
        long hash = hash(name);
        int found = Arrays.binarySearch(keys, hash);
        return Arrays.stream(keys, found < 0 ? -found - 1 : found, keys.length)
                .takeWhile(key -> (key & ~OFFSET_MASK) == hash)
                .mapToObj(key -> memberAt(start + (key & OFFSET_MASK)))
                .filter(member -> member.name().equals(name))
                .findFirst();
    }

    /** Reads the directory again, as far as the stream is used. */
    public Stream<ZipMember> members() {
        return keys.length == 0
                ? Stream.empty()
                : Stream.iterate(memberAt(start), it -> memberAt(it.nextAt())).limit(keys.length);
    }

    public int size() {
        return keys.length;
    }

    public ArchiveBytes archive() {
        return archive;
    }

    private ZipMember memberAt(long at) {
        return ZipMember.read(archive, at).asOptional().orElseThrow();
    }

    private long hash(String name) {
        return ByteBuffer.wrap(Hashes.sha256(salt.toArray(), name.getBytes(UTF_8))
                                .toArray())
                        .getLong()
                & ~OFFSET_MASK;
    }

    static <T> Decoded<T> damaged() {
        return Decoded.refused("bad-zip", "the directory of its ZIP archive is damaged");
    }

    private static Decoded<ZipIndex> tooLarge() {
        return Decoded.refused(
                "too-large", "it has more than " + MAX_MEMBERS + " files, or more than 256 MiB of file names");
    }
}
