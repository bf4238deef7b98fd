package org.nonos.mesh.apps.sharing.zone.archive;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;

/**
 * Writes Unix modes into a ZIP archive's central directory as it passes (APPNOTE 4.3.12). The JDK's writer has no call for them, and
 * that of Commons Compress keeps much more of each entry in memory.
 */
final class ZipModes extends FilterOutputStream {

    private static final int HEADER_BYTES = 46;
    private static final int SYSTEM_AT = 5;
    private static final int LENGTHS_AT = 28;
    private static final int MODE_AT = 40;
    private static final byte UNIX = 3;

    private final IntStream.Builder modes = IntStream.builder();
    private final ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private PrimitiveIterator.OfInt unwritten = IntStream.empty().iterator();
    private int bytesUntilHeader;

    ZipModes(OutputStream out) {
        super(out);
    }

    /** Once for each entry. */
    void add(int mode) {
        modes.add(mode);
    }

    /** The next byte is the first of the central directory. */
    void beginDirectory() {
        unwritten = modes.build().iterator();
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (unwritten.hasNext()) {
            super.write(bytes, offset, length);
        } else {
            out.write(bytes, offset, length);
        }
    }

    @Override
    public void write(int value) throws IOException {
        if (!unwritten.hasNext() || bytesUntilHeader > 0) {
            bytesUntilHeader = Math.max(0, bytesUntilHeader - 1);
            out.write(value);
        } else if (!header.put((byte) value).hasRemaining()) {
            // Name, extra field and comment follow.
            bytesUntilHeader =
                    header.getChar(LENGTHS_AT) + header.getChar(LENGTHS_AT + 2) + header.getChar(LENGTHS_AT + 4);
            out.write(header.put(SYSTEM_AT, UNIX)
                    .putShort(MODE_AT, (short) unwritten.nextInt())
                    .clear()
                    .array());
        }
    }
}
