package org.nonos.mesh.state.service.publish;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.state.patch.RandomBytes;
import org.nonos.mesh.state.service.storage.ContentStore;

/**
 * Reads a stored capsule for the encoder. It checks no hashes, because followers verify what a patch produces.
 *
 * @param beforeRead ends the encoding by throwing
 */
record PatchInput(FileChannel file, long length, Runnable beforeRead) implements RandomBytes, AutoCloseable {

    static PatchInput open(ContentStore content, Manifest capsule, Runnable beforeRead) throws IOException {
        return new PatchInput(
                FileChannel.open(content.fileOf(capsule.capsuleId())),
                capsule.description().length(),
                beforeRead);
    }

    @Override
    public void read(long offset, byte[] into, int from, int count) throws IOException {
        beforeRead.run();
        ByteBuffer buffer = ByteBuffer.wrap(into, from, count).slice();
        while (buffer.hasRemaining()) {
            if (file.read(buffer, offset + buffer.position()) < 0) {
                throw new EOFException("A stored capsule is shorter than its manifest says.");
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
