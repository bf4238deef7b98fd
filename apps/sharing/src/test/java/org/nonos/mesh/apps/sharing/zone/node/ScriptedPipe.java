package org.nonos.mesh.apps.sharing.zone.node;

import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.apps.sharing.zone.message.ReplyCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.remote.BytePipe;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Gives a server these messages, and collects its replies. */
final class ScriptedPipe implements BytePipe {
    final List<ZoneReply> replies = new ArrayList<>();

    int writes;
    private final ByteReader in;
    private final Runnable beforeEnd;

    /** @param beforeEnd runs after the last reply, while the stream is still open */
    ScriptedPipe(List<byte[]> messages, Runnable beforeEnd) {
        ByteWriter all = new ByteWriter();
        messages.forEach(it -> all.u32(it.length).bytes(it));
        this.in = new ByteReader(all.toArray());
        this.beforeEnd = beforeEnd;
    }

    @Override
    public byte[] readExactly(int count) throws IOException {
        if (in.remaining() == 0) {
            beforeEnd.run();
            throw new EOFException();
        }
        return in.bytes(count);
    }

    @Override
    public boolean hasUnread() {
        return in.remaining() > 0;
    }

    @Override
    public void write(byte[] bytes) {
        writes++;
        ByteReader written = new ByteReader(bytes);
        while (written.remaining() > 0) {
            replies.add(ReplyCodec.decode(written.bytes((int) written.u32()))
                    .asOptional()
                    .orElseThrow());
        }
    }

    @Override
    public void close() {}
}
