package org.nonos.mesh.gateway.forwarding;

import java.util.List;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/** What the forwarding plane wants done, in order; cells are handed out apart, through a {@link CellOutlet}. */
public sealed interface ForwardingEffect {

    /** To routing: a peer wants a hop of this node. */
    record CreateIn(long request, NodeId peer, byte[] handshake) implements ForwardingEffect {}

    /** To routing: the anchor with which this node has closed a cycle. */
    record AnchorClosed(long cycle, byte[] anchor) implements ForwardingEffect {}

    /** To routing: an EXTEND waits for a link with this node. */
    record LinkWanted(NodeId peer) implements ForwardingEffect {}

    /** To routing: a DIAL waits for a link with this node, and for its record. */
    record RecordWanted(NodeId peer) implements ForwardingEffect {}

    record OriginDialled(long handle, byte[] record) implements ForwardingEffect {}

    record OriginCreated(long handle, byte[] reply) implements ForwardingEffect {}

    record OriginExtended(long handle, byte[] reply) implements ForwardingEffect {}

    /** @param hop how many hops had answered */
    record CircuitClosed(long handle, CircuitEnd end, int hop) implements ForwardingEffect {}

    record CircuitUse(long handle, long bytesIn, long bytesOut, int openStreams, int paidHops, long spentUnits)
            implements ForwardingEffect {}

    /** To routing: that hop, counted from 0, has not confirmed its share, so it or the one before it keeps the fare. */
    record FareWithheld(long handle, int hop) implements ForwardingEffect {}

    /** Tells routing that the hop, counted from 0, is about to stop. */
    record CircuitDraining(long handle, int hop) implements ForwardingEffect {}

    /**
     * Says, at most once a second, that answers may be waiting on a {@linkplain SlowLineDetector slow line}, so that streams wait longer.
     *
     * @param own whether that may be this node's line, so that routing and zones must also ask for less at a time
     */
    record LineSlow(boolean own) implements ForwardingEffect {}

    /** Tells routing that the link to this peer trickles, for which either end's line may be the reason. */
    record LinkSlow(NodeId peer) implements ForwardingEffect {}

    /** To trust. */
    record Counted(FareCount count) implements ForwardingEffect {}

    /** Precedence acts on cells that wait in the plane: few are to wait in the link and its socket from now on. */
    record KeepQueueShort(NodeId peer) implements ForwardingEffect {}

    /** A circuit of ours can carry streams now. */
    record CircuitReady(long handle, NodeId destination, List<NodeId> path) implements ForwardingEffect {}

    /** Someone at the far end of a circuit asks for a local service. Answer with StreamTaken, StreamSend, StreamFinish. */
    record ServeStream(long stream, String service) implements ForwardingEffect {}

    record StreamConnected(long stream) implements ForwardingEffect {}

    /** The stream's circuit will end within seconds. The stream still works. */
    record StreamDraining(long stream) implements ForwardingEffect {}

    /** Leave to send this many more pieces. */
    record StreamWritable(long stream, int pieces) implements ForwardingEffect {}

    record StreamData(long stream, byte[] data) implements ForwardingEffect {}

    /**
     * The other end sends no more. With DONE this end may still send; with anything else the stream is gone.
     *
     * @param detail for the operator; empty for an ordinary end
     */
    record StreamEnded(long stream, EndReason reason, String detail) implements ForwardingEffect {}

    record Penalise(NodeId peer, String reason, int weight) implements ForwardingEffect {}

    /** The link is of no use any more: its peer broke the protocol, or the circuits that it was opened for are over. */
    record CloseLink(NodeId peer, LinkEnd reason) implements ForwardingEffect {}

    /** To be counted. */
    record Refused(String reason) implements ForwardingEffect {}
}
