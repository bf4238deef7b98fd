package org.nonos.mesh.capsule.zip;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A record of the central directory (PKWARE's APPNOTE §4.3.12).
 *
 * @param name ends in a slash for a folder
 * @param headerAt the position of its local header
 * @param nextAt the position of the next record
 * @param link whether it is a symbolic link, whose content is its target's name
 */
public record ZipMember(
        String name, boolean deflated, long bytes, long storedBytes, long headerAt, long nextAt, boolean link) {

    static final int RECORD_BYTES = 46;
    static final int HEADER_SIGNATURE = 0x04034b50;
    private static final int RECORD_SIGNATURE = 0x02014b50;
    private static final int HEADER_BYTES = 30;
    private static final int ENCRYPTED = 1;
    private static final int UTF8_NAME = 1 << 11;
    private static final int MADE_ON_UNIX = 3;
    private static final int FILE_TYPE = 0170000;
    private static final int SYMBOLIC_LINK = 0120000;
    private static final int ZIP64_FIELD = 1;
    private static final long IN_ZIP64_FIELD = 0xffff_ffffL;

    /** A range of a compressed file costs inflating all before it. */
    private static final long MAX_DEFLATED_BYTES = 64 << 20;

    /** A file or folder. */
    public ZipMember(String name, boolean deflated, long bytes, long storedBytes, long headerAt, long nextAt) {
        this(name, deflated, bytes, storedBytes, headerAt, nextAt, false);
    }

    static Decoded<ZipMember> read(ArchiveBytes archive, long at) {
        return archive.slice(at, RECORD_BYTES)
                .filter(fixed -> fixed.getInt(0) == RECORD_SIGNATURE)
                .flatMap(fixed -> archive.slice(at + RECORD_BYTES, fixed.getChar(28) + fixed.getChar(30))
                        .map(rest -> of(at, fixed, rest)))
                .orElseGet(ZipIndex::damaged);
    }

    private static Decoded<ZipMember> of(long at, ByteBuffer fixed, ByteBuffer rest) {
        int nameBytes = fixed.getChar(28);
        String name = new String(rest.array(), rest.arrayOffset(), nameBytes, UTF_8);
        // Names without the flag are CP437 (appendix D), but Unix tools write UTF-8 there.
        if ((fixed.getChar(8) & UTF8_NAME) == 0 && name.contains("\ufffd")) {
            name = new String(rest.array(), rest.arrayOffset(), nameBytes, Charset.forName("IBM437"));
        }
        ByteBuffer zip64 = zip64Field(rest.position(nameBytes));
        int method = fixed.getChar(10);
        long bytes = widen(fixed.getInt(24), zip64);
        long storedBytes = widen(fixed.getInt(20), zip64);
        long headerAt = widen(fixed.getInt(42), zip64);
        boolean deflated = method == ZipEntry.DEFLATED;
        if ((fixed.getChar(8) & ENCRYPTED) != 0 || (!deflated && method != ZipEntry.STORED)) {
            return refused(name, "is encrypted, or not compressed with DEFLATE");
        }
        if (bytes < 0
                || storedBytes < 0
                || headerAt < 0
                || headerAt > at - storedBytes
                || (!deflated && bytes != storedBytes)) {
            return ZipIndex.damaged();
        }
        if (deflated && Math.max(bytes, storedBytes) > MAX_DEFLATED_BYTES) {
            return refused(name, "is compressed and has more than 64 MiB; publish the unpacked folder");
        }
        if (name.startsWith("/") || ("/" + name + "/").contains("/../")) {
            return refused(name, "has a path outside the archive");
        }
        return Decoded.ok(new ZipMember(
                name,
                deflated,
                bytes,
                storedBytes,
                headerAt,
                at + RECORD_BYTES + rest.capacity() + fixed.getChar(32),
                fixed.get(5) == MADE_ON_UNIX && (fixed.getChar(40) & FILE_TYPE) == SYMBOLIC_LINK));
    }

    /** §4.5.3; nothing remains in the result if there is none. */
    private static ByteBuffer zip64Field(ByteBuffer extra) {
        while (extra.remaining() >= Integer.BYTES) {
            int id = extra.getChar();
            int length = extra.getChar();
            int end = Math.min(extra.limit(), extra.position() + length);
            if (id == ZIP64_FIELD) {
                return extra.limit(end);
            }
            extra.position(end);
        }
        return extra.position(extra.limit());
    }

    private static long widen(int narrow, ByteBuffer zip64) {
        long value = Integer.toUnsignedLong(narrow);
        return value == IN_ZIP64_FIELD && zip64.remaining() >= Long.BYTES ? zip64.getLong() : value;
    }

    static <T> Decoded<T> refused(String name, String clause) {
        return Decoded.refused("bad-zip", "its file %.200s %s".formatted(name.replaceAll("\\p{C}", " "), clause));
    }

    /** Streams a range within the file; a damaged file fails, or ends early. */
    public InputStream open(ArchiveBytes archive, long offset, long length) throws IOException {
        long start = archive.slice(headerAt, HEADER_BYTES)
                .filter(header -> header.getInt(0) == HEADER_SIGNATURE)
                .map(header -> headerAt + HEADER_BYTES + header.getChar(26) + header.getChar(28))
                .filter(at -> at + storedBytes <= archive.length())
                .orElseThrow(() -> new ZipException("a file's header is damaged"));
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
}
