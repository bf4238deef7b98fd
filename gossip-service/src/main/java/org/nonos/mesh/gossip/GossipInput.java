package org.nonos.mesh.gossip;

import java.util.List;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.FromAfar;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** What {@link GossipCore} takes. */
public sealed interface GossipInput {

    record LinkUp(NodeId peer, long rttMicros) implements GossipInput {}

    record LinkDown(NodeId peer) implements GossipInput {}

    /** A new measurement of the link's round trip; 0 is ignored. */
    record LinkRtt(NodeId peer, long rttMicros) implements GossipInput {}

    record FrameIn(NodeId peer, int message, byte[] payload) implements GossipInput, FromAfar {}

    /** A layer of this node wants an item spread; the answer is its id. */
    record Publish(GossipItem item, Ask<Decoded<Bytes32>> ask) implements GossipInput {}

    /** These items are verified in one batch, so that they leave in one frame, as the records of a capsule should. */
    record PublishTogether(List<Publish> items) implements GossipInput {
        public PublishTogether {
            items = List.copyOf(items);
        }
    }

    /** The answer to {@link GossipEffect.Verify}: one verdict per task, in order. */
    record Verdicts(long batch, List<ItemVerdict> verdicts) implements GossipInput {
        public Verdicts {
            verdicts = List.copyOf(verdicts);
        }
    }

    /** Tier 0 is the most trusted, 7 the least. */
    record Tier(NodeId node, int tier) implements GossipInput {}

    /** Above radius 0, the records of a capsule go to its storers alone. */
    record StorersChanged(Storers storers) implements GossipInput {}

    /** In a closed mesh every link has proved a realm key, and members get larger budgets. This comes before the links. */
    record MeshClosed(boolean closed) implements GossipInput {}

    /** The trust service is gone: every node counts as unknown until it is back. */
    record TrustLost() implements GossipInput {}

    /** Receipts of rings or ceremony keys that were unknown may be verifiable now. */
    record RingsChanged() implements GossipInput {}

    /** The time that {@link GossipEffect.Wake} asked for has come; harmless at any other time. */
    record Tick() implements GossipInput {}

    /** Asks for a {@link GossipEffect.Report}. */
    record ReportDue() implements GossipInput {}

    /** All links are gone at once: the gateway is not attached. */
    record Detached() implements GossipInput {}

    record AskSnapshot(Ask<GossipSnapshot> ask) implements GossipInput, Question {}
}
