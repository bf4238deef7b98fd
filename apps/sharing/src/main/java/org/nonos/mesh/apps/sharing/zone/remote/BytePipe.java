package org.nonos.mesh.apps.sharing.zone.remote;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteReader;

/** A stream whose calls block, and time out by themselves. Messages on it are {@code length u32}, then as many bytes. */
public interface BytePipe extends AutoCloseable {

    byte[] readExactly(int count) throws IOException;

    /** Whether bytes are known to have arrived that are not read yet. */
    default boolean hasUnread() {
        return false;
    }

    void write(byte[] bytes) throws IOException;

    @Override
    void close();

    default byte[] readMessage() throws IOException {
        long length = new ByteReader(readExactly(Integer.BYTES)).u32();
        if (length < 1 || length > RequestCodec.MAX_BYTES) {
            throw new IOException("a message of " + Plurals.count(length, "byte"));
        }
        return readExactly((int) length);
    }

    /** In one write, so that short messages share a cell. */
    default void writeMessages(List<byte[]> messages) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(
                messages.stream().mapToInt(it -> Integer.BYTES + it.length).sum());
        messages.forEach(it -> all.putInt(it.length).put(it));
        write(all.array());
    }
}
