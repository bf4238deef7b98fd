package org.nonos.mesh.apps.sharing.zone.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;

/**
 * Refuses what the library passes over in silence: bytes in the padding or behind the end, which show that a file was longer than its
 * header said, a missing end, and names that are not UTF-8.
 */
final class StrictTarReader extends TarArchiveInputStream {
    private static final int RECORD_BYTES = TarConstants.DEFAULT_RCDSIZE;
    private static final int PREFIX_AT = 345;
    private static final char REPLACEMENT = '\ufffd';
    private static final String SPARSE = "The archive holds a sparse file that cannot be read; use GNU tar without -S.";

    private final PaddedInput input;
    private byte[] header = new byte[RECORD_BYTES];
    private byte[] longName = new byte[0];
    private long contentEnd;

    StrictTarReader(InputStream archive) {
        this(new PaddedInput(archive));
    }

    private StrictTarReader(PaddedInput input) {
        super(input, UTF_8.name());
        this.input = input;
    }

    /** The next file or folder; null once the whole input has been read. */
    @Nullable
    TarArchiveEntry nextMember() throws IOException {
        TarArchiveEntry last = getCurrentEntry();
        if (last != null && !last.isSparse() && !last.isDirectory()) {
            skipNBytes(contentEnd - input.position);
            input.zerosEnd = input.position + Math.floorMod(-input.position, RECORD_BYTES);
        }
        long from = input.position;
        TarArchiveEntry entry = readHeaders();
        if (entry != null) {
            contentEnd = input.position + entry.getSize();
            check(entry);
            return entry;
        }
        // Without the closing records, an archive that was cut between two files would pass as complete.
        if (input.position < from + 2 * RECORD_BYTES) {
            throw new EOFException();
        }
        input.transferTo(OutputStream.nullOutputStream());
        return null;
    }

    private @Nullable TarArchiveEntry readHeaders() throws IOException {
        longName = new byte[0];
        try {
            return getNextEntry();
        } catch (IOException e) {
            // The library reads a sparse file's size as an int.
            TarArchiveEntry entry = getCurrentEntry();
            if (entry != null && entry.isSparse()) {
                throw refusal(SPARSE);
            }
            throw e;
        }
    }

    private void check(TarArchiveEntry entry) {
        byte type = entry.getLinkFlag();
        if (!(entry.isDirectory()
                || type == TarSource.KEEP
                || type == TarConstants.LF_NORMAL
                || type == TarConstants.LF_OLDNORM)) {
            throw refusal(
                    "The archive holds something that is neither a file nor a folder; tar --dereference --hard-dereference copies links.");
        }
        String name = entry.getName();
        if (name.indexOf(REPLACEMENT) >= 0 || (name.contains("?") && wasReplaced(name))) {
            throw refusal("A name in the archive is not UTF-8; rename the file.");
        }
    }

    /** The library writes a question mark for a bad byte. A header may also hold a long name that is cut within a letter. */
    private boolean wasReplaced(String name) {
        return Stream.of(
                        new String(header, 0, TarConstants.NAMELEN, UTF_8),
                        new String(header, PREFIX_AT, TarConstants.PREFIXLEN, UTF_8),
                        new String(longName, UTF_8))
                .map(field -> field.split("\0", 2)[0])
                .anyMatch(field -> field.indexOf(REPLACEMENT) >= 0 && name.contains(field.replace(REPLACEMENT, '?')));
    }

    @Override
    protected byte @Nullable [] readRecord() throws IOException {
        byte[] record = super.readRecord();
        if (isEOFRecord(record)) {
            input.zerosEnd = Long.MAX_VALUE;
        } else if (hasValidChecksum(record)) {
            header = record.clone();
            // Before its extension records, which have no checksum.
            if (record[TarConstants.LF_OFFSET] == TarConstants.LF_GNUTYPE_SPARSE) {
                throw refusal(SPARSE);
            }
        } else if (input.position == RECORD_BYTES) {
            throw new IOException("not a tar archive");
        } else {
            throw changed();
        }
        return record;
    }

    private static boolean hasValidChecksum(byte[] record) {
        try {
            return TarUtils.verifyCheckSum(record);
        } catch (IllegalArgumentException notOctal) {
            return false;
        }
    }

    @Override
    protected byte @Nullable [] getLongNameData() throws IOException {
        byte[] name = super.getLongNameData();
        longName = Objects.requireNonNullElse(name, longName);
        return name;
    }

    private static ZoneFailure changed() {
        return refusal(
                "A file has changed since it was chosen, or the archive is damaged, so nothing was shared. Choose the files again.");
    }

    private static ZoneFailure refusal(String sentence) {
        return new ZoneFailure(ZoneFailure.Reason.BAD_INPUT, sentence);
    }

    /** Counts bytes, and demands zeros up to {@code zerosEnd}. */
    private static final class PaddedInput extends InputStream {
        private final InputStream in;
        long position;
        long zerosEnd;

        PaddedInput(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = in.read(bytes, offset, length);
            for (int i = 0; i < Math.min(count, zerosEnd - position); i++) {
                if (bytes[offset + i] != 0) {
                    throw changed();
                }
            }
            position += Math.max(0, count);
            return count;
        }
    }
}
