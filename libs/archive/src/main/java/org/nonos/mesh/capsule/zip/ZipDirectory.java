package org.nonos.mesh.capsule.zip;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Parses an archive's central directory, as PKWARE's APPNOTE §4.3.12 to §4.3.16 describe it.
 *
 * @param declaredMembers is the count in the end record
 * @param zip64 whether that count has 64 bits instead of 16
 * @param preambleBytes is the number of bytes before the archive that its own positions do not count
 */
record ZipDirectory(
        ArchiveBytes archive, long start, long end, long declaredMembers, boolean zip64, long preambleBytes) {

    static final int OFFSET_BITS = 28;
    static final int ENCRYPTED = 1;

    private static final int END_SIGNATURE = 0x06054b50;
    private static final int END_BYTES = 22;
    private static final int MAX_COMMENT_BYTES = 0xffff;
    private static final int LOCATOR_SIGNATURE = 0x07064b50;
    private static final int LOCATOR_BYTES = 20;
    private static final int END64_SIGNATURE = 0x06064b50;
    private static final int END64_BYTES = 56;
    private static final int RECORD_SIGNATURE = 0x02014b50;
    private static final int RECORD_BYTES = 46;
    private static final int MADE_ON_DOS = 0;
    private static final int MADE_ON_UNIX = 3;
    private static final int FILE_TYPE = 0170000;
    private static final int SYMBOLIC_LINK = 0120000;
    private static final int EXECUTABLE = 0100;

    /**
     * One record of the directory.
     *
     * @param fault says why the member must not be read, and is empty if it may be
     */
    record Listing(long at, ZipMember member, String fault) {
        Decoded<ZipMember> usable() {
            return fault.isEmpty() ? Decoded.ok(member) : ZipMember.refused(member.name(), fault);
        }
    }

    static Decoded<ZipDirectory> find(ArchiveBytes archive) {
        // Few archives have a comment, and searching through the longest one may cost another request.
        Optional<Long> endAt = findEnd(archive, END_BYTES).or(() -> findEnd(archive, END_BYTES + MAX_COMMENT_BYTES));
        if (endAt.isEmpty()) {
            return ZipIndex.isZip(archive) ? damaged() : Decoded.refused(ZipIndex.NOT_ZIP, "it is not a ZIP archive");
        }
        long at = endAt.get();
        ByteBuffer end = archive.slice(at, END_BYTES).orElseThrow();
        return archive.slice(at - LOCATOR_BYTES, LOCATOR_BYTES)
                .filter(locator -> locator.getInt(0) == LOCATOR_SIGNATURE)
                // A preamble moves the ZIP64 record away from where its locator says that it is.
                .flatMap(locator -> readZip64(archive, locator.getLong(8))
                        .or(() -> readZip64(archive, at - LOCATOR_BYTES - END64_BYTES)))
                .orElseGet(() -> of(
                        archive,
                        Integer.toUnsignedLong(end.getInt(16)),
                        Integer.toUnsignedLong(end.getInt(12)),
                        at,
                        end.getChar(10),
                        false));
    }

    private static Optional<Long> findEnd(ArchiveBytes archive, int maxTailBytes) {
        int tailBytes = (int) Math.min(archive.length(), maxTailBytes);
        long tailAt = archive.length() - tailBytes;
        ByteBuffer tail = archive.slice(tailAt, tailBytes).orElseThrow();
        for (int at = tailBytes - END_BYTES; at >= 0; at--) {
            if (tail.getInt(at) == END_SIGNATURE) {
                return Optional.of(tailAt + at);
            }
        }
        return Optional.empty();
    }

    private static Optional<Decoded<ZipDirectory>> readZip64(ArchiveBytes archive, long at) {
        return archive.slice(at, END64_BYTES)
                .filter(end -> end.getInt(0) == END64_SIGNATURE)
                .map(end -> of(archive, end.getLong(48), end.getLong(40), at, end.getLong(32), true));
    }

    private static Decoded<ZipDirectory> of(
            ArchiveBytes archive, long declaredStart, long bytes, long end, long members, boolean zip64) {
        if (bytes < 0 || declaredStart < 0 || declaredStart > end - bytes) {
            return damaged();
        }
        return bytes > 1L << OFFSET_BITS
                ? Decoded.refused(ZipIndex.TOO_LARGE, "it has more than 256 MiB of file names")
                : Decoded.ok(new ZipDirectory(archive, end - bytes, end, members, zip64, end - bytes - declaredStart));
    }

    /** Gives each record to the visitor, and refuses a directory that is damaged or too long. Returns the number of records. */
    Decoded<Integer> scan(int maxMembers, Consumer<Listing> visitor) {
        int count = 0;
        long at = start;
        while (at < end) {
            Optional<Listing> listing = listingAt(at);
            if (listing.isEmpty()) {
                return damaged();
            }
            if (++count > maxMembers) {
                return Decoded.refused(ZipIndex.TOO_LARGE, "it has more than " + Plurals.count(maxMembers, "file"));
            }
            visitor.accept(listing.get());
            at = listing.get().member().nextAt();
        }
        // Some readers trust the count and others the length, so both must agree. Tools without ZIP64 let the count
        // wrap around.
        return at == end && declaredMembers == (zip64 ? count : count & 0xffff) ? Decoded.ok(count) : damaged();
    }

    Optional<Listing> listingAt(long at) {
        return archive.slice(at, RECORD_BYTES)
                .filter(fixed -> fixed.getInt(0) == RECORD_SIGNATURE)
                .flatMap(fixed -> archive.slice(at + RECORD_BYTES, fixed.getChar(28) + fixed.getChar(30))
                        .map(rest -> parse(at, fixed, rest)));
    }

    private Listing parse(long at, ByteBuffer fixed, ByteBuffer rest) {
        int flags = fixed.getChar(8);
        int method = fixed.getChar(10);
        int nameBytes = fixed.getChar(28);
        int mode = fixed.get(5) == MADE_ON_UNIX ? fixed.getChar(40) : 0;
        String name = ZipNames.decode(rest, nameBytes, flags);
        String meant = ZipNames.inUnicode(rest, nameBytes, flags).orElse(name);
        String slashed = fixed.get(5) == MADE_ON_DOS ? ZipNames.withSlashes(meant) : meant;
        String copyOf = ZipLinks.marker(rest.position(nameBytes));
        Zip64Field wide = Zip64Field.in(rest.position(nameBytes));
        long bytes = wide.widen(fixed.getInt(24));
        long storedBytes = wide.widen(fixed.getInt(20));
        long headerAt = wide.widen(fixed.getInt(42));
        boolean deflated = method == ZipEntry.DEFLATED;
        String fault = "";
        if ((flags & ENCRYPTED) != 0 || (!deflated && method != ZipEntry.STORED)) {
            fault = "is encrypted, or not compressed with DEFLATE";
        } else if (bytes < 0
                || storedBytes < 0
                || headerAt < 0
                || headerAt > start - preambleBytes - storedBytes
                || (!deflated && bytes != storedBytes)) {
            fault = "is damaged";
        } else if (ZipNames.leadsOutside(slashed)) {
            fault = "has a path outside the archive";
        }
        ZipMember member = new ZipMember(
                name,
                deflated,
                bytes,
                storedBytes,
                headerAt + preambleBytes,
                at + RECORD_BYTES + rest.capacity() + fixed.getChar(32),
                (mode & FILE_TYPE) == SYMBOLIC_LINK,
                ZipNames.path(slashed),
                (mode & EXECUTABLE) != 0,
                (mode & (ZipMember.OWNER_ONLY_MARK | 0077)) == ZipMember.OWNER_ONLY_MARK,
                fixed.getInt(16),
                copyOf);
        return new Listing(at, member, fault);
    }

    static <T> Decoded<T> damaged() {
        return Decoded.refused(ZipIndex.BAD_ZIP, "the directory of its ZIP archive is damaged");
    }
}
