package org.nonos.mesh.apps.sharing.zone.remote;

import java.io.IOException;
import java.util.List;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;

/** The requesting end of a stream, for one thread at a time. */
public interface ZoneConnection extends AutoCloseable {

    /** Does not wait for the replies. */
    void send(List<? extends ZoneRequest> requests) throws IOException;

    ZoneReply receive() throws IOException;

    default ZoneReply ask(ZoneRequest request) throws IOException {
        send(List.of(request));
        return receive();
    }

    /** May be called again, and while another thread waits on a stream. */
    @Override
    void close();
}
