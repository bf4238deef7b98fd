package org.nonos.mesh.state.service.storage;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.patch.RandomBytes;

/**
 * Reads a stored capsule to make or apply a patch. It checks no hashes, because followers verify what a patch produces.
 *
 * @param beforeRead ends the work by throwing
 */
public record PatchInput(FileChannel file, long length, Runnable beforeRead) implements RandomBytes, AutoCloseable {

    public static PatchInput open(ContentStore content, Bytes32 capsuleId, Runnable beforeRead) throws IOException {
        Path path = content.fileOf(capsuleId);
        long length = Files.size(path);
        return new PatchInput(FileChannel.open(path), length, beforeRead);
    }

    @Override
    public void read(long offset, byte[] into, int from, int count) throws IOException {
        beforeRead.run();
        ByteBuffer buffer = ByteBuffer.wrap(into, from, count).slice();
        while (buffer.hasRemaining()) {
            if (file.read(buffer, offset + buffer.position()) < 0) {
                throw new EOFException("A stored capsule has become shorter while it was read.");
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
