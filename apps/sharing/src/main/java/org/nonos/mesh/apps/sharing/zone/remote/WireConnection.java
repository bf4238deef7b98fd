package org.nonos.mesh.apps.sharing.zone.remote;

import java.io.IOException;
import java.util.List;
import org.nonos.mesh.apps.sharing.zone.message.ReplyCodec;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.wire.Decoded;

/** A connection to another node. */
public record WireConnection(BytePipe pipe) implements ZoneConnection {

    @Override
    public void send(List<? extends ZoneRequest> requests) throws IOException {
        if (!requests.isEmpty()) {
            pipe.writeMessages(requests.stream().map(RequestCodec::encode).toList());
        }
    }

    @Override
    public ZoneReply receive() throws IOException {
        Decoded<ZoneReply> reply = ReplyCodec.decode(pipe.readMessage());
        return reply.asOptional().orElseThrow(() -> new IOException("a malformed reply: " + reply.refusalCode()));
    }

    @Override
    public void close() {
        pipe.close();
    }
}
