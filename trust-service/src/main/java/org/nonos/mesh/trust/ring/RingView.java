package org.nonos.mesh.trust.ring;

import java.util.AbstractList;
import java.util.List;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * A ring that this node holds to be valid, for whoever proves, verifies or looks on.
 *
 * @param realm the realm's tag
 * @param cold whether this node trusts fewer than {@value RingSettings#MIN_TRUSTED_KEYS} of its members
 * @param chosen whether this node proves with it; true of one at most
 * @param proposers ascending
 */
public record RingView(
        Bytes32 root,
        long realm,
        long epoch,
        int thresholdThousandths,
        boolean cold,
        boolean chosen,
        List<Member> members,
        List<NodeId> proposers) {

    /** A member with its proof key, 48 bytes, its leaf, 32, and its signature over both, 64. */
    public record Member(NodeId node, byte[] commitment, byte[] leaf, byte[] binding) {}

    /** Made as they are read: all rings are shown whenever one changes. */
    private static final class Members extends AbstractList<Member> {

        private final List<NodeId> nodes;
        private final List<ProofKey> keys;

        Members(List<NodeId> nodes, List<ProofKey> keys) {
            this.nodes = nodes;
            this.keys = keys;
        }

        @Override
        public Member get(int index) {
            return new Member(
                    nodes.get(index),
                    keys.get(index).commitment(),
                    keys.get(index).leaf(),
                    keys.get(index).binding());
        }

        @Override
        public int size() {
            return nodes.size();
        }
    }

    static RingView of(AcceptedRing ring, boolean cold, boolean chosen) {

        return new RingView(
                ring.root(),
                ring.statement().realm(),
                ring.epoch(),
                ring.statement().thresholdThousandths(),
                cold,
                chosen,
                new Members(ring.members(), ring.keys()),
                ring.proposers().stream().sorted().toList());
    }
}
