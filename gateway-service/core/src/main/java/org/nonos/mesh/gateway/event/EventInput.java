package org.nonos.mesh.gateway.event;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Addition;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The shell gives these reports, requests and questions to the {@link EventCore}. */
public sealed interface EventInput {

    /** Reports the node's own activity. */
    record Report(Activity activity, boolean durable) implements EventInput {}

    /** Brings events that the state layer keeps until they are stored here. The position is stored with them, and then answered. */
    record FromState(List<Activity> activities, byte[] position, Ask<byte[]> ask) implements EventInput {}

    /**
     * Sends one of this node's operator events. A stored event is answered once it is on the disk.
     *
     * @param key stands for the request's idempotency key, and is committed together with the event
     */
    record Send(OperatorEvent event, Optional<Bytes32> key, Ask<SendOutcome> ask) implements EventInput, Addition {}

    /** Signs the events that were sent since the last such input. */
    record Seal() implements EventInput {}

    /** Has the journal repaired after that damage. All events up to the id are committed. */
    record Repair(long damagedAtMillis, long committedId) implements EventInput {}

    /** Asks for the newest operator events whose journal ids are lower than the given one. */
    record ListNewest(long beforeId, int limit, Ask<BatchTable.Listing> ask) implements EventInput, Question {}

    /** Brings an event that gossip has verified. Its issuer has thus passed the flood control of gossip. */
    record Gossiped(byte[] event) implements EventInput {}

    record Established(EstablishedNodes nodes) implements EventInput {}

    record LinkUp(NodeId peer) implements EventInput {}

    record LinkDown(NodeId peer) implements EventInput {}

    record FrameIn(NodeId peer, byte[] payload) implements EventInput {}

    /**
     * Comes about once a second.
     *
     * @param damagedAtMillis is when the store was last found damaged, or 0
     */
    record Tick(long damagedAtMillis) implements EventInput {}
}
