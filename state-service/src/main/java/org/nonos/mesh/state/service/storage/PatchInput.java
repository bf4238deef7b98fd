package org.nonos.mesh.state.service.storage;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.patch.RandomBytes;

/** Reads a stored capsule to make or apply a patch. It checks no hashes, because followers verify what a patch produces. */
public final class PatchInput implements RandomBytes, AutoCloseable {

    /** A patch can consist of millions of copies of a few bytes, so short reads come from a cache of 1 MiB. */
    private static final int BLOCK_BYTES = 4_096;

    private static final int BLOCKS = 256;

    private record Block(long number, byte[] bytes) {}

    private final FileChannel file;
    private final long length;
    private final Runnable beforeRead;
    private final AtomicReferenceArray<Block> cache = new AtomicReferenceArray<>(BLOCKS);

    private PatchInput(FileChannel file, long length, Runnable beforeRead) {
        this.file = file;
        this.length = length;
        this.beforeRead = beforeRead;
    }

    /** @param beforeRead ends the work by throwing */
    public static PatchInput open(ContentStore content, Bytes32 capsuleId, Runnable beforeRead) throws IOException {
        Path path = content.fileOf(capsuleId);
        long length = Files.size(path);
        return new PatchInput(FileChannel.open(path), length, beforeRead);
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void read(long offset, byte[] into, int from, int count) throws IOException {
        beforeRead.run();
        int start = (int) (offset % BLOCK_BYTES);
        if (count > BLOCK_BYTES / 8 || start + count > BLOCK_BYTES || offset + count >= length) {
            readFile(offset, into, from, count);
        } else {
            System.arraycopy(block(offset / BLOCK_BYTES), start, into, from, count);
        }
    }

    private byte[] block(long number) throws IOException {
        int slot = (int) (number % BLOCKS);
        Block block = cache.get(slot);
        if (block == null || block.number() != number) {
            block = new Block(number, new byte[(int) Math.min(BLOCK_BYTES, length - number * BLOCK_BYTES)]);
            readFile(number * BLOCK_BYTES, block.bytes(), 0, block.bytes().length);
            cache.set(slot, block);
        }
        return block.bytes();
    }

    private void readFile(long offset, byte[] into, int from, int count) throws IOException {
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
