package org.nonos.mesh.state.service.transfer;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.nonos.mesh.protocol.capsule.ShardLayout;

/** Cuts the content of a capsule into generations, and hands each on as soon as it is complete. */
final class GenerationOutput extends OutputStream {

    /** Takes the generations in their order. */
    interface Sink {
        void accept(int generation, List<byte[]> chunks) throws IOException;
    }

    private final ShardLayout layout;
    private final Sink sink;
    private final ByteBuffer buffer;
    private int generation;

    GenerationOutput(ShardLayout layout, Sink sink) {
        this.layout = layout;
        this.sink = sink;
        this.buffer = ByteBuffer.allocate(layout.bytesOf(0));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int size = layout.bytesOf(Objects.checkIndex(generation, layout.generations()));
            int count = Math.min(length - done, size - buffer.position());
            buffer.put(bytes, offset + done, count);
            done += count;
            if (buffer.position() == size) {
                byte[] content = new byte[size];
                buffer.flip().get(content).clear();
                sink.accept(generation, layout.split(generation, content));
                generation++;
            }
        }
    }
}
