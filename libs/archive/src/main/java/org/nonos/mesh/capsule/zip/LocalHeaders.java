package org.nonos.mesh.capsule.zip;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;

/**
 * Compares an archive's local headers (APPNOTE §4.3.7 to §4.3.9) with its directory. Earlier releases run the files that the local
 * headers describe, while a person who inspects a capsule sees the directory. A receipt means the same to both only if the two agree.
 */
public final class LocalHeaders {

    private static final int HAS_DESCRIPTOR = 1 << 3;
    private static final int DESCRIPTOR_SIGNATURE = 0x08074b50;

    private LocalHeaders() {}

    /**
     * Returns whether the directory's members follow each other from the first byte on, with nothing between them and no unlisted file
     * after them. This holds all members in memory. {@link ZipMember#openChecked} checks the rest, which is that each fills its space.
     */
    public static boolean agreeWith(ZipIndex zip) {
        ArchiveBytes archive = zip.archive();
        List<Long> nextAt = List.of(0L);
        for (ZipMember member : zip.members()
                .sorted(Comparator.comparingLong(ZipMember::headerAt))
                .toList()) {
            if (!nextAt.contains(member.headerAt())) {
                return false;
            }
            nextAt = possibleEnds(archive, member);
        }
        return !nextAt.isEmpty() && nextAt.stream().noneMatch(at -> hasInt(archive, at, ZipMember.HEADER_SIGNATURE));
    }

    /** Returns where the member may end, which depends on the form of its data descriptor. The list is empty if its header differs. */
    private static List<Long> possibleEnds(ArchiveBytes archive, ZipMember member) {
        long restAt = member.headerAt() + ZipMember.HEADER_BYTES;
        Optional<ByteBuffer> found = archive.slice(member.headerAt(), ZipMember.HEADER_BYTES)
                .filter(header -> header.getInt(0) == ZipMember.HEADER_SIGNATURE);
        Optional<ByteBuffer> rest =
                found.flatMap(header -> archive.slice(restAt, header.getChar(26) + header.getChar(28)));
        if (rest.isEmpty()) {
            return List.of();
        }
        ByteBuffer header = found.orElseThrow();
        int flags = header.getChar(6);
        int nameBytes = header.getChar(26);
        if ((flags & ZipDirectory.ENCRYPTED) != 0
                || header.getChar(8) != (member.deflated() ? ZipEntry.DEFLATED : ZipEntry.STORED)
                || !ZipNames.decode(rest.get(), nameBytes, flags).equals(member.name())) {
            return List.of();
        }
        long contentEnd = restAt + rest.get().capacity() + member.storedBytes();
        Zip64Field wide = Zip64Field.in(rest.get().position(nameBytes));
        if ((flags & HAS_DESCRIPTOR) != 0) {
            return descriptorEnds(archive, member, contentEnd, wide.isPresent());
        }
        boolean same = wide.widen(header.getInt(22)) == member.bytes()
                && wide.widen(header.getInt(18)) == member.storedBytes()
                && header.getInt(14) == member.crc();
        return same ? List.of(contentEnd) : List.of();
    }

    /** A descriptor's signature is optional, and its sizes may have 64 bits if the header has a ZIP64 field. */
    private static List<Long> descriptorEnds(ArchiveBytes archive, ZipMember member, long at, boolean zip64) {
        long crcAt = hasInt(archive, at, DESCRIPTOR_SIGNATURE) ? at + Integer.BYTES : at;
        long sizesAt = crcAt + Integer.BYTES;
        List<Long> ends = new ArrayList<>();
        if (hasInt(archive, crcAt, member.crc())) {
            archive.slice(sizesAt, 2 * Integer.BYTES)
                    .filter(sizes -> Integer.toUnsignedLong(sizes.getInt()) == member.storedBytes()
                            && Integer.toUnsignedLong(sizes.getInt()) == member.bytes())
                    .ifPresent(sizes -> ends.add(sizesAt + sizes.capacity()));
            archive.slice(sizesAt, 2 * Long.BYTES)
                    .filter(sizes ->
                            zip64 && sizes.getLong() == member.storedBytes() && sizes.getLong() == member.bytes())
                    .ifPresent(sizes -> ends.add(sizesAt + sizes.capacity()));
        }
        return ends;
    }

    private static boolean hasInt(ArchiveBytes archive, long at, int value) {
        return archive.slice(at, Integer.BYTES)
                .filter(it -> it.getInt() == value)
                .isPresent();
    }
}
