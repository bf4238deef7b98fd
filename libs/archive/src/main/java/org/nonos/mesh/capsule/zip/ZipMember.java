package org.nonos.mesh.capsule.zip;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A record of the central directory (PKWARE's APPNOTE §4.3.12).
 *
 * @param name is the name as the archive's tool wrote it, such as {@code ./a/b} or {@code a\b}
 * @param headerAt the position of its local header
 * @param nextAt the position of the next record
 * @param link whether it is a symbolic link, whose content is its target's name
 * @param path is the name that {@link ZipNames} makes of it, such as {@code a/b}; a folder's path is empty or ends in a slash
 * @param executable whether its owner may execute it
 * @param ownerOnly whether its mode has the {@link #OWNER_ONLY_MARK}; no other part of a stranger's mode is used
 * @param crc is the CRC-32 of its expanded content
 * @param copyOf is the target of the link that this copy claims to stand for, or empty; see {@link ZipLinks}
 */
public record ZipMember(
        String name,
        boolean deflated,
        long bytes,
        long storedBytes,
        long headerAt,
        long nextAt,
        boolean link,
        String path,
        boolean executable,
        boolean ownerOnly,
        int crc,
        String copyOf) {

    /** The sticky bit says that a private mode was chosen, because some tools give such a mode to every file. */
    public static final int OWNER_ONLY_MARK = 01000;

    static final int HEADER_SIGNATURE = 0x04034b50;
    static final int HEADER_BYTES = 30;

    public boolean isFolder() {
        return path.isEmpty() || path.endsWith("/");
    }

    static <T> Decoded<T> refused(String name, String clause) {
        return Decoded.refused(ZipIndex.BAD_ZIP, describe(name, clause));
    }

    /** Returns a clause about this member that is safe to show, such as "its file a.txt is damaged". */
    public String describe(String clause) {
        return describe(name, clause);
    }

    private static String describe(String name, String clause) {
        return "its file %.200s %s".formatted(name.replaceAll("\\p{C}", " "), clause);
    }

    /**
     * Streams the whole file, and never more than {@link #bytes}. If a size or the checksum is wrong, the stream throws a
     * {@link ZipException} instead of ending.
     */
    public InputStream openChecked(ArchiveBytes archive) throws IOException {
        return new CheckedContent(this, archive.stream(contentAt(archive), storedBytes));
    }

    /** Streams a range within the file; a damaged file fails, or ends early. */
    public InputStream open(ArchiveBytes archive, long offset, long length) throws IOException {
        long start = contentAt(archive);
        if (!deflated) {
            return archive.stream(start + offset, length);
        }
        InputStream inflated =
                new InflaterInputStream(archive.stream(start, storedBytes), new Inflater(true), 8 * 1024) {
                    @Override
                    public int read(byte[] target, int at, int wanted) throws IOException {
                        long left = offset + length - inf.getBytesWritten();
                        return left == 0 && wanted > 0 ? -1 : super.read(target, at, (int) Math.min(wanted, left));
                    }

                    @Override
                    public void close() throws IOException {
                        super.close();
                        inf.end();
                    }
                };
        inflated.skipNBytes(offset);
        return inflated;
    }

    private long contentAt(ArchiveBytes archive) throws ZipException {
        return archive.slice(headerAt, HEADER_BYTES)
                .filter(header -> header.getInt(0) == HEADER_SIGNATURE)
                .map(header -> headerAt + HEADER_BYTES + header.getChar(26) + header.getChar(28))
                .filter(at -> at + storedBytes <= archive.length())
                .orElseThrow(() -> new ZipException(describe("has a damaged header")));
    }
}
