package org.nonos.mesh.state.service.rpc;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.IntFunction;
import org.nonos.mesh.protocol.capsule.ShardLayout;

/** Completes an upload that copies from an earlier capsule (docs/spec/releases.md). Each copied chunk is checked against its hash. */
final class DeltaUpload {

    /** Takes the capsule's bytes in their order. */
    @FunctionalInterface
    interface Sink {
        void add(ByteBuffer bytes) throws IOException, InterruptedException;
    }

    private final long baseBytes;
    private final IntFunction<Optional<byte[]>> chunks;
    private final Sink sink;
    private final ByteBuffer header = ByteBuffer.allocate(3 * Long.BYTES);
    private long missingBytes;

    /** Copies that jump about would each cost a chunk, so the reading is limited in proportion to the two capsules. */
    private long readsLeft;

    private long literalBytes;
    private long copyOffset;
    private long copyBytes;
    private int chunkIndex = -1;
    private byte[] chunk = new byte[0];

    /** @param chunks returns a chunk of the base, or nothing if that chunk is missing or damaged */
    DeltaUpload(long baseBytes, IntFunction<Optional<byte[]>> chunks, long length, Sink sink) {
        this.baseBytes = baseBytes;
        this.chunks = chunks;
        this.sink = sink;
        this.missingBytes = length;
        this.readsLeft = 2 * (1 + baseBytes / ShardLayout.CHUNK_BYTES + length / ShardLayout.CHUNK_BYTES);
    }

    static StatusRuntimeException unusableBase() {
        return Status.ABORTED
                .withDescription(
                        "The node cannot copy from the base, so nothing was published. Send the whole capsule.")
                .asRuntimeException();
    }

    void add(ByteBuffer bytes) throws IOException, InterruptedException {
        while (bytes.hasRemaining()) {
            if (header.hasRemaining()) {
                header.put(bytes.get());
                if (!header.hasRemaining()) {
                    beginPiece();
                }
            } else {
                int count = (int) Math.min(literalBytes, bytes.remaining());
                sink.add(bytes.slice(bytes.position(), count));
                bytes.position(bytes.position() + count);
                literalBytes -= count;
            }
            if (!header.hasRemaining() && literalBytes == 0) {
                copy();
                header.clear();
            }
        }
    }

    private void beginPiece() {
        literalBytes = header.getLong(0);
        copyOffset = header.getLong(Long.BYTES);
        copyBytes = header.getLong(2 * Long.BYTES);
        if (literalBytes < 0
                || copyOffset < 0
                || copyBytes < 0
                || copyBytes > baseBytes - copyOffset
                || literalBytes > missingBytes - copyBytes) {
            throw Status.INVALID_ARGUMENT
                    .withDescription(
                            "A piece of the upload lies outside the base or the announced length, so nothing was published.")
                    .asRuntimeException();
        }
        missingBytes -= literalBytes + copyBytes;
    }

    private void copy() throws IOException, InterruptedException {
        for (long at = copyOffset; at < copyOffset + copyBytes; ) {
            int index = (int) (at / ShardLayout.CHUNK_BYTES);
            if (index != chunkIndex) {
                chunk = (readsLeft-- > 0 ? chunks.apply(index) : Optional.<byte[]>empty())
                        .orElseThrow(DeltaUpload::unusableBase);
                chunkIndex = index;
            }
            int from = (int) (at % ShardLayout.CHUNK_BYTES);
            int count = (int) Math.min(chunk.length - from, copyOffset + copyBytes - at);
            sink.add(ByteBuffer.wrap(chunk, from, count));
            at += count;
        }
    }
}
