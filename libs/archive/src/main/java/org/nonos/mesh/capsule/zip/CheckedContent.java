package org.nonos.mesh.capsule.zip;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.CRC32;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Expands one member, and ends only if both of its sizes and its checksum are those that the directory states. */
final class CheckedContent extends InputStream {

    private static final int MAX_BUFFER_BYTES = 64 * 1024;

    private final ZipMember member;
    private final @Nullable Inflater inflater;
    private final InputStream in;
    private final CRC32 crc = new CRC32();
    private long doneBytes;

    CheckedContent(ZipMember member, InputStream stored) {
        this.member = member;
        // Some tools call an empty file compressed, and write no data for it.
        this.inflater = member.deflated() && member.storedBytes() > 0 ? new Inflater(true) : null;
        this.in = inflater == null
                ? stored
                : new InflaterInputStream(stored, inflater, (int) Math.min(member.storedBytes(), MAX_BUFFER_BYTES));
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int wanted) throws IOException {
        int count;
        try {
            count = in.read(target, offset, wanted);
        } catch (ZipException | EOFException e) {
            throw damaged();
        }
        if (count < 0 ? !isWhole() : count > member.bytes() - doneBytes) {
            throw damaged();
        }
        if (count > 0) {
            crc.update(target, offset, count);
            doneBytes += count;
        }
        return count;
    }

    /** Unused bytes after the compressed data could hide another file from the directory, so they count as damage. */
    private boolean isWhole() {
        return doneBytes == member.bytes()
                && (int) crc.getValue() == member.crc()
                && (inflater == null || inflater.getBytesRead() == member.storedBytes());
    }

    private ZipException damaged() {
        return new ZipException(member.describe("is damaged"));
    }

    @Override
    public void close() throws IOException {
        in.close();
        if (inflater != null) {
            inflater.end();
        }
    }
}
