package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import reactor.core.publisher.Flux;

/** A request's body for a thread that blocks. Spring's own stream copies one byte at a time. */
public final class RequestBodies {
    /** The server reads 8 KiB at a time, and waking the thread for each would cost more than encrypting it. */
    private static final int BATCH_BUFFERS = 16;

    private static final int BATCHES_AHEAD = 8;

    private RequestBodies() {}

    /** Reading fails with an {@code IOException} if the client goes away. */
    public static InputStream open(Flux<DataBuffer> body) {
        Stream<byte[]> parts = body.map(RequestBodies::take)
                .buffer(BATCH_BUFFERS)
                .toStream(BATCHES_AHEAD)
                .flatMap(List::stream);
        Iterator<byte[]> next = parts.iterator();
        return new InputStream() {
            private ByteBuffer part = ByteBuffer.allocate(0);

            @Override
            public int read() throws IOException {
                return fill() ? part.get() & 0xff : -1;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (length > 0 && !fill()) {
                    return -1;
                }
                int count = Math.min(length, part.remaining());
                part.get(bytes, offset, count);
                return count;
            }

            private boolean fill() throws IOException {
                try {
                    while (!part.hasRemaining() && next.hasNext()) {
                        part = ByteBuffer.wrap(next.next());
                    }
                    return part.hasRemaining();
                } catch (CallFailure refused) {
                    throw refused;
                } catch (RuntimeException e) {
                    throw new IOException("the upload broke off", e);
                }
            }

            @Override
            public void close() {
                parts.close();
            }
        };
    }

    private static byte[] take(DataBuffer buffer) {
        byte[] bytes = new byte[buffer.readableByteCount()];
        buffer.read(bytes);
        DataBufferUtils.release(buffer);
        return bytes;
    }
}
