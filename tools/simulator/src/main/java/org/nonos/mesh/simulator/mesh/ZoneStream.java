package org.nonos.mesh.simulator.mesh;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.zone.Mailbox;
import org.nonos.mesh.gateway.zone.message.ReplyCodec;
import org.nonos.mesh.gateway.zone.message.RequestCodec;
import org.nonos.mesh.gateway.zone.message.ZoneReply;
import org.nonos.mesh.gateway.zone.message.ZoneRequest;
import org.nonos.mesh.gateway.zone.remote.ZoneConnection;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingInput;

/** The requesting end of a zone's stream, on a circuit of its own. For a task of {@link Coroutines}. */
final class ZoneStream implements ZoneConnection, SimulatedStream.Listener {
    static final String SERVICE = "zone";

    /** As in the gateway. */
    private static final long TIMEOUT_MILLIS = 30_000;

    private final SimulatedNode node;
    private final Mailbox<Optional<ZoneReply>> replies;
    private final Queue<byte[]> unsent = new ArrayDeque<>();
    private @Nullable SimulatedStream stream;
    private long circuit;
    private boolean closed;

    ZoneStream(SimulatedNode node, Coroutines tasks, NodeId destination, CircuitPurpose purpose, String vanguards) {
        this.node = node;
        this.replies = tasks.newMailbox();
        node.after(
                0,
                () -> node.program()
                        .routing(new RoutingInput.AcquireSet(
                                this::lent, List.of(destination), 1, Set.of(), FareOrder.USUAL, purpose, vanguards)));
    }

    private boolean lent(Decoded<LentSet> answer) {
        if (answer instanceof Decoded.Ok<LentSet>(LentSet set)) {
            circuit = set.legs().getFirst().handle();
            stream = node.program().plane().open(circuit, SERVICE, this);
            flush();
        } else {
            ended(answer.refusalCode());
        }
        return true;
    }

    private void flush() {
        while (stream != null && !unsent.isEmpty()) {
            stream.send(unsent.remove());
        }
        if (stream != null && closed) {
            stream.end(EndReason.FAILED);
            stream = null;
            node.program().routing(new RoutingInput.Release(circuit, CircuitOutcome.SPENT));
        }
    }

    @Override
    public void send(List<? extends ZoneRequest> requests) {
        requests.forEach(request -> unsent.add(RequestCodec.encode(request)));
        node.after(0, this::flush);
    }

    @Override
    public ZoneReply receive() throws IOException {
        return replies.take(TIMEOUT_MILLIS).flatMap(reply -> reply).orElseThrow(() -> new IOException("no reply"));
    }

    @Override
    public void message(byte[] message) {
        replies.put(ReplyCodec.decode(message).asOptional());
    }

    @Override
    public void ended(String reason) {
        replies.put(Optional.empty());
    }

    @Override
    public void close() {
        closed = true;
        node.after(0, this::flush);
    }
}
