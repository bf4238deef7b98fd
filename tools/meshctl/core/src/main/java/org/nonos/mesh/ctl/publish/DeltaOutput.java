package org.nonos.mesh.ctl.publish;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Turns a capsule's bytes into an upload that leaves out what the node can copy from an earlier capsule (docs/spec/releases.md). A file that is
 * sent stays in one piece with its header, so that the node can search it for secrets.
 */
final class DeltaOutput extends OutputStream {

    private final DataOutputStream out;
    private final ByteArrayOutputStream headers = new ByteArrayOutputStream();
    private long contentBytes;
    private boolean sendsContent;

    DeltaOutput(OutputStream out) {
        this.out = new DataOutputStream(out);
    }

    /** Announces that the next bytes are those of a file, which is sent. */
    void send(long bytes) throws IOException {
        begin(bytes, 0, 0);
        sendsContent = true;
    }

    /** Announces that the next bytes are those of a file that the earlier capsule has at this offset. They are dropped. */
    void copy(long offset, long bytes) throws IOException {
        begin(0, offset, bytes);
        sendsContent = false;
    }

    private void begin(long sentBytes, long offset, long copiedBytes) throws IOException {
        out.writeLong(headers.size() + sentBytes);
        out.writeLong(offset);
        out.writeLong(copiedBytes);
        headers.writeTo(out);
        headers.reset();
        contentBytes = sentBytes + copiedBytes;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        int content = (int) Math.min(count, contentBytes);
        contentBytes -= content;
        out.write(bytes, from, sendsContent ? content : 0);
        headers.write(bytes, from + content, count - content);
    }

    @Override
    public void close() throws IOException {
        send(0);
    }
}
