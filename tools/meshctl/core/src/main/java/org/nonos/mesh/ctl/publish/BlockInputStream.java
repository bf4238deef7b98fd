package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.io.InputStream;

/** A stream that is implemented by its block read alone. */
abstract class BlockInputStream extends InputStream {

    static final int BLOCK_BYTES = 64 * 1024;

    /** Reads 1 to {@code length} bytes, or returns -1 at the end. */
    abstract int readBlock(byte[] bytes, int offset, int length) throws IOException;

    @Override
    public final int read(byte[] bytes, int offset, int length) throws IOException {
        return length == 0 ? 0 : readBlock(bytes, offset, length);
    }

    @Override
    public final int read() throws IOException {
        byte[] one = new byte[1];
        return readBlock(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }
}
