package org.nonos.mesh.gateway.zone.remote;

import java.io.IOException;
import java.util.Optional;
import org.nonos.mesh.gateway.zone.message.ZoneReply;
import org.nonos.mesh.gateway.zone.message.ZoneRequest;

/** The mesh as the roles see it. Calls block, and time out by themselves. */
public interface ZoneNetwork {

    /** The same object for as long as nothing changes. */
    ZoneRing ring();

    ZoneConnection open(Destination destination, Isolation isolation) throws IOException;

    /** One request on a stream of its own; empty without a well-formed reply. */
    default Optional<ZoneReply> ask(Destination destination, Isolation isolation, ZoneRequest request) {
        try (ZoneConnection connection = open(destination, isolation)) {
            return Optional.of(connection.ask(request));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
