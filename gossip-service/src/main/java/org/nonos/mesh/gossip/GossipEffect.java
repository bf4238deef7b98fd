package org.nonos.mesh.gossip;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** What {@link GossipCore} wants done. */
public sealed interface GossipEffect {

    record Send(NodeId peer, GossipFrame frame) implements GossipEffect {}

    /**
     * Verify off the core's thread and answer with {@link GossipInput.Verdicts}.
     *
     * @param costly whether these are proofs, of which only as many batches run at one time as there are threads
     */
    record Verify(long batch, boolean costly, List<Task> tasks) implements GossipEffect {
        public Verify {
            tasks = List.copyOf(tasks);
        }

        /** @param standing of the best who brought it */
        public record Task(Bytes32 itemId, GossipItem item, SourceClass standing) {}
    }

    /**
     * Hand a verified item to the subscribers, once.
     *
     * @param source the peer that brought it; empty when this node published it
     * @param latencyMillis from the first word of the item to now
     */
    record Deliver(Bytes32 itemId, GossipItem item, Optional<NodeId> source, long latencyMillis)
            implements GossipEffect {}

    /** Verified and on its way, under this id; or why not. */
    record Published(Ask<Decoded<Bytes32>> to, Decoded<Bytes32> answer)
            implements GossipEffect, Answered<Decoded<Bytes32>> {

        static Published refused(Ask<Decoded<Bytes32>> to, String reason) {
            return new Published(to, Decoded.refused(reason, "not taken"));
        }
    }

    /** The gateway should tighten admission for the peer. */
    record Penalise(NodeId peer, String reason, int weight) implements GossipEffect {}

    /** For the trust service. */
    record Observe(NodeId subject, EvidenceClass observed, int positive, int negative, String reason)
            implements GossipEffect {}

    /** A {@link GossipInput.Tick} is needed after this delay. */
    record Wake(long delayMillis) implements GossipEffect {}

    /** Something to count. */
    record Count(Counter counter, GossipKind kind, int amount) implements GossipEffect {}

    /** Something that was not taken, and why; {@code reason} is one of a fixed few. */
    record Refused(String reason) implements GossipEffect {

        /** An item that goes no further is counted by its reason and by its kind. */
        static List<GossipEffect> item(String reason, GossipKind kind) {
            return List.of(new Refused(reason), new Count(Counter.REFUSED, kind, 1));
        }
    }

    /** Sizes for gauges and for the operator. */
    record Report(GossipReport report) implements GossipEffect {}

    /** What is counted per kind. */
    enum Counter {
        RECEIVED,
        DUPLICATE,
        ACCEPTED,
        REFUSED,
        FORWARDED,
        PULLED
    }

    /** To trust, which pays for it: the peer was the first with so many receipts that verified. */
    record BroughtReceipts(NodeId peer, int count) implements GossipEffect {}

    record SnapshotAnswer(Ask<GossipSnapshot> to, GossipSnapshot answer)
            implements GossipEffect, Answered<GossipSnapshot> {}
}
