package org.nonos.mesh.state.service.publish;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.nonos.mesh.state.service.storage.ContentRoom;

/** Writes a patch into room that is free, so that it evicts nothing. When that room ends, it only counts the remaining bytes. */
final class PatchDraft extends OutputStream {
    /** A publication buffers less than this, and the room does not show those bytes yet. */
    private static final long BUFFERED_BYTES = 4L << 20;

    private final Publication publication;
    private final ContentRoom room;
    private final long freeAtStartBytes;
    private long length;
    private boolean discarded;

    PatchDraft(Publication publication, ContentRoom room) {
        this.publication = publication;
        this.room = room;
        this.freeAtStartBytes = room.leftBytes();
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        length += count;
        try {
            if (!discarded
                    && (!fits()
                            || publication
                                    .add(ByteBuffer.wrap(bytes, from, count))
                                    .isPresent())) {
                close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The node is stopping.");
        }
    }

    /** The second condition notices uploads and fetches that have taken the room meanwhile. */
    private boolean fits() {
        return length <= freeAtStartBytes
                && room.leftBytes() >= Math.min(BUFFERED_BYTES, (freeAtStartBytes - length) / 2);
    }

    long length() {
        return length;
    }

    /** Writes what is still buffered, and returns the patch unless it did not fit. */
    Optional<Publication> finish() throws IOException, InterruptedException {
        if (discarded) {
            return Optional.empty();
        }
        publication.finish();
        return Optional.of(publication);
    }

    /** Deletes the file, unless it has become a capsule. */
    @Override
    public void close() throws IOException {
        if (!discarded) {
            discarded = true;
            publication.close();
        }
    }
}
