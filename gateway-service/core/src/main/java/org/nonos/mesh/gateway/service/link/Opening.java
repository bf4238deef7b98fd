package org.nonos.mesh.gateway.service.link;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.admission.CarrierBudget;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * How a connection came about.
 *
 * @param inbound whether this end is the server of TLS
 * @param expected who must be at the other end; null for anybody
 * @param punched both ends dialled at once, so it shows neither to be reachable
 * @param failed hears why it ended before the peer's HELLO
 * @param carrier empty for a direct connection
 */
record Opening(
        boolean inbound,
        @Nullable NodeId expected,
        long dialSequence,
        boolean punched,
        Consumer<LinkEnd> failed,
        Optional<Carrier> carrier) {

    private static final long NO_LINK = -1;

    static final Opening ACCEPTED = new Opening(true, null, 0, false, _ -> {});

    Opening(boolean inbound, @Nullable NodeId expected, long dialSequence, boolean punched, Consumer<LinkEnd> failed) {
        this(inbound, expected, dialSequence, punched, failed, Optional.empty());
    }

    /** A check ends after TLS, as {@link LinkEnd#UNUSED} if the expected node has answered. */
    static Opening check(NodeId expected, Consumer<LinkEnd> ended) {
        return new Opening(false, expected, NO_LINK, false, ended);
    }

    boolean isCheck() {
        return dialSequence == NO_LINK;
    }

    Opening over(Carrier by) {
        return new Opening(inbound, expected, dialSequence, punched, failed, Optional.of(by));
    }

    /** Of a step of the handshake: an overlay's six relays take their time. */
    int patienceMillis(int usualMillis) {
        return carrier.isPresent() ? Math.max(usualMillis, CarrierBudget.HANDSHAKE_MILLIS) : usualMillis;
    }
}
