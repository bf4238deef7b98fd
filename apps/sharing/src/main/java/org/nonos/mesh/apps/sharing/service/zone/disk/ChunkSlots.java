package org.nonos.mesh.apps.sharing.service.zone.disk;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.protocol.capsule.ShardLayout;

/**
 * Chunks in a file: {@code CRC of the proof ‖ proof ‖ content ‖ CRC of the content} for each. They were verified when they were
 * written, so CRC-32C, which costs a fiftieth of SHA-256, is enough to notice damage.
 */
final class ChunkSlots {
    static final int BYTES = PackChunk.BYTES + 2 * Integer.BYTES;

    private static final int CONTENT_AT = Integer.BYTES + PackChunk.PROOF_BYTES;

    private ChunkSlots() {}

    static void write(FileChannel file, int index, PackChunk chunk) throws IOException {
        writeSlot(file, index, ByteBuffer.allocate(BYTES).put(Integer.BYTES, chunk.bytes()));
    }

    /** The proof follows later. The buffer serves for all chunks of one file. */
    static void writeContent(FileChannel file, int index, byte[] content, ByteBuffer slot) throws IOException {
        writeSlot(
                file,
                index,
                slot.clear()
                        .put(CONTENT_AT, content)
                        .put(CONTENT_AT + content.length, new byte[ShardLayout.CHUNK_BYTES - content.length]));
    }

    static void writeProof(FileChannel file, int index, byte[] proof) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(CONTENT_AT).put(Integer.BYTES, proof);
        writeFully(file, index, start.putInt(0, proofCrc(start)));
    }

    private static void writeSlot(FileChannel file, int index, ByteBuffer slot) throws IOException {
        writeFully(file, index, slot.putInt(0, proofCrc(slot)).putInt(BYTES - Integer.BYTES, contentCrc(slot)));
    }

    private static void writeFully(FileChannel file, int index, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            file.write(bytes, (long) index * BYTES + bytes.position());
        }
    }

    /**
     * Empty if it is cut off or damaged.
     *
     * @throws IOException if it cannot be read now, which says nothing about its bytes
     */
    static Optional<PackChunk> read(Path path, int index) throws IOException {
        ByteBuffer slot = ByteBuffer.allocate(BYTES);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            file.seek((long) index * BYTES);
            file.readFully(slot.array());
        } catch (EOFException e) {
            return Optional.empty();
        }
        return slot.getInt(0) == proofCrc(slot) && slot.getInt(BYTES - Integer.BYTES) == contentCrc(slot)
                ? Optional.of(new PackChunk(Arrays.copyOfRange(slot.array(), Integer.BYTES, BYTES - Integer.BYTES)))
                : Optional.empty();
    }

    private static int proofCrc(ByteBuffer slot) {
        return crc(slot, Integer.BYTES, PackChunk.PROOF_BYTES);
    }

    private static int contentCrc(ByteBuffer slot) {
        return crc(slot, CONTENT_AT, ShardLayout.CHUNK_BYTES);
    }

    private static int crc(ByteBuffer slot, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(slot.slice(offset, length));
        return (int) crc.getValue();
    }
}
