package org.nonos.mesh.gateway.service.link;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * How a connection came about.
 *
 * @param inbound whether this end is the server of TLS
 * @param expected who must be at the other end; null for anybody
 * @param punched both ends dialled at once, so it shows neither to be reachable
 * @param failed hears why it ended before the peer's HELLO
 */
record Opening(
        boolean inbound, @Nullable NodeId expected, long dialSequence, boolean punched, Consumer<LinkEnd> failed) {

    static final Opening ACCEPTED = new Opening(true, null, 0, false, _ -> {});
}
