package org.nonos.mesh.admin;

import java.io.IOException;
import java.io.InputStream;

/**
 * An answer of bytes, streamed. The caller closes it.
 *
 * @param length in bytes; -1 if the node does not say
 * @param disposition the Content-Disposition header, or empty
 */
public record Content(InputStream stream, long length, String disposition) implements AutoCloseable {

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
