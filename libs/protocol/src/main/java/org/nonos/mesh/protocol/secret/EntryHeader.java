package org.nonos.mesh.protocol.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The header of a ZIP entry (APPNOTE 4.3.7), a gzip member (RFC 1952) or a tar entry (POSIX ustar), wherever it lies in a
 * stream. Archive libraries pull their input and start at its first byte; an upload is pushed, and may be anything.
 *
 * @param dataAt index of the entry's first byte, which may lie beyond the bytes at hand
 * @param storedBytes the entry's length, unless it is deflated
 */
record EntryHeader(String name, int dataAt, boolean deflated, long storedBytes) {

    /** How far before its magic a header may start. */
    static final int TAR_MAGIC_AT = 257;

    private static final String ZIP = "PK\3\4";
    private static final String GZIP = "\037\213\010";
    private static final String TAR = "ustar";
    static final List<String> MAGICS = List.of(ZIP, GZIP, TAR);

    private static final int MAX_NAME_BYTES = 512;
    private static final int ZIP_HEADER_BYTES = 30;
    private static final int ZIP_DEFLATED = 8;
    private static final int GZIP_HEADER_BYTES = 10;
    private static final int GZIP_CRC = 2;
    private static final int GZIP_EXTRA = 4;
    private static final int GZIP_NAME = 8;
    private static final int GZIP_COMMENT = 16;
    private static final int GZIP_RESERVED = 0xe0;
    private static final int TAR_HEADER_BYTES = 512;
    private static final Pattern OCTAL = Pattern.compile("[0-7]+");

    /** The header whose magic is at this index, if there is one. */
    static Optional<EntryHeader> at(byte[] bytes, int at, int end) {
        if (SecretFormat.hasMagic(bytes, at, end, ZIP) && at + ZIP_HEADER_BYTES <= end) {
            return Optional.of(zip(bytes, at, end));
        }
        if (SecretFormat.hasMagic(bytes, at, end, GZIP) && at + GZIP_HEADER_BYTES + 2 <= end) {
            return gzip(bytes, at, end);
        }
        return SecretFormat.hasMagic(bytes, at, end, TAR) && at >= TAR_MAGIC_AT
                ? tar(bytes, at - TAR_MAGIC_AT)
                : Optional.empty();
    }

    private static EntryHeader zip(byte[] bytes, int at, int end) {
        int method = u16(bytes, at + 8);
        long size = u16(bytes, at + 18) | ((long) u16(bytes, at + 20) << 16);
        int nameAt = at + ZIP_HEADER_BYTES;
        int nameEnd = nameAt + u16(bytes, at + 26);
        int extraBytes = u16(bytes, at + 28);
        return new EntryHeader(
                text(bytes, nameAt, Math.min(end, nameEnd)), nameEnd + extraBytes, method == ZIP_DEFLATED, size);
    }

    private static Optional<EntryHeader> gzip(byte[] bytes, int at, int end) {
        int flags = bytes[at + 3];
        if ((flags & GZIP_RESERVED) != 0) {
            return Optional.empty();
        }
        int next = at + GZIP_HEADER_BYTES;
        if ((flags & GZIP_EXTRA) != 0) {
            next += 2 + u16(bytes, next);
        }
        if ((flags & GZIP_NAME) != 0) {
            next = terminator(bytes, next, end) + 1;
        }
        if ((flags & GZIP_COMMENT) != 0) {
            next = terminator(bytes, next, end) + 1;
        }
        return Optional.of(new EntryHeader("", next + ((flags & GZIP_CRC) == 0 ? 0 : 2), true, 0));
    }

    private static Optional<EntryHeader> tar(byte[] bytes, int at) {
        String size = text(bytes, at + 124, at + 136).strip();
        return OCTAL.matcher(size).matches()
                ? Optional.of(new EntryHeader(
                        text(bytes, at, at + 100), at + TAR_HEADER_BYTES, false, Long.parseLong(size, 8)))
                : Optional.empty();
    }

    private static String text(byte[] bytes, int from, int end) {
        return new String(bytes, from, terminator(bytes, from, end) - from, UTF_8);
    }

    private static int terminator(byte[] bytes, int from, int end) {
        int at = from;
        while (at < end && at - from < MAX_NAME_BYTES && bytes[at] != 0) {
            at++;
        }
        return at;
    }

    private static int u16(byte[] bytes, int at) {
        return (bytes[at] & 0xff) | ((bytes[at + 1] & 0xff) << 8);
    }
}
