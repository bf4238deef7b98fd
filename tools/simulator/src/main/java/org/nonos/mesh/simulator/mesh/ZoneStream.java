package org.nonos.mesh.simulator.mesh;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.rendezvous.StreamEffect;
import org.nonos.mesh.rendezvous.StreamRoute;

/** The requesting end of a zone's stream. For a task of {@link Coroutines}. */
final class ZoneStream implements ZoneConnection {

    static final String SERVICE = "zone";

    /** As in the gateway. */
    private static final long TIMEOUT_MILLIS = 30_000;

    private final SimulatedNode node;
    private final Mailbox<Optional<ZoneReply>> replies;
    private final ServiceStream stream = new ServiceStream(0, _ -> {});

    ZoneStream(SimulatedNode node, Coroutines tasks, StreamRoute route, CircuitPurpose purpose, Secrecy secrecy) {
        this.node = node;
        this.replies = tasks.newMailbox();
        stream.divert(
                message -> replies.put(node.network().zoneMessages().reply(message)),
                () -> replies.put(Optional.empty()));
        node.after(
                0,
                () -> node.program()
                        .circuits()
                        .open(new ServiceCircuits.Key(route, purpose, secrecy, SERVICE), stream));
    }

    @Override
    public void send(List<? extends ZoneRequest> requests) {
        List<byte[]> encoded = requests.stream().map(RequestCodec::encode).toList();
        node.after(0, () -> encoded.forEach(stream::send));
    }

    @Override
    public ZoneReply receive() throws IOException {
        Optional<Optional<ZoneReply>> next = replies.take(TIMEOUT_MILLIS);
        if (next.isEmpty()) {
            end(EndReason.TIMEOUT);
        }
        return next.flatMap(reply -> reply).orElseThrow(() -> new IOException("no reply"));
    }

    @Override
    public void close() {
        end(EndReason.FAILED);
    }

    private void end(EndReason reason) {
        node.after(0, () -> stream.carryOut(new StreamEffect.Break(0, reason)));
    }
}
