package org.nonos.mesh.trust.ring;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingRoot;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Whom this node would put into a ring now: all whose keys it knows and whom it does not distrust. Nodes trust different
 * neighbours but distrust the same few, so one such ring serves the whole mesh.
 *
 * @param members ascending, at most {@link RingStatement#MAX_MEMBERS}; with more, the best ranked
 * @param allTrusted whether they are {@value RingSettings#MIN_TRUSTED_KEYS} at least, and this node trusts each
 */
record Eligible(List<NodeId> members, boolean allTrusted) {

    static Eligible by(ProofKeys keys, Views views, NodeId self, RandomGenerator random) {
        List<NodeId> candidates = keys.nodes().stream()
                .filter(node -> node.equals(self) || !keys.isFickle(node) && views.level(node) != TrustLevel.DISTRUSTED)
                .toList();
        List<NodeId> members = best(candidates, keys, views, self, random);
        return new Eligible(
                members,
                members.size() >= RingSettings.MIN_TRUSTED_KEYS
                        && members.stream()
                                .allMatch(node -> node.equals(self) || views.level(node) == TrustLevel.TRUSTED));
    }

    /**
     * Of nodes that claim one key, the first stands for all. This node comes first, then a node of each verified network.
     * Then score, verification and age decide, and the last places go by lot.
     */
    private static List<NodeId> best(
            List<NodeId> candidates, ProofKeys keys, Views views, NodeId self, RandomGenerator random) {
        List<NodeId> ranked = new ArrayList<>(candidates);
        if (ranked.size() > RingStatement.MAX_MEMBERS) {
            Collections.shuffle(ranked.subList(RingStatement.MAX_MEMBERS / 2, ranked.size()), random);
        } else {
            Collections.sort(ranked);
        }
        Set<NodeId> ofNetworks = Set.copyOf(keys.verified().firstOfEachNetwork(ranked));
        ranked.sort(Comparator.comparing((NodeId node) -> !node.equals(self))
                .thenComparing(node -> !ofNetworks.contains(node))
                .thenComparing(Comparator.comparingDouble(views::score).reversed())
                .thenComparing(node -> !keys.verified().contains(node)));
        Set<ByteBuffer> taken = new HashSet<>();
        return ranked.stream()
                .filter(node -> taken.add(ByteBuffer.wrap(keyOf(node, keys))))
                .limit(RingStatement.MAX_MEMBERS)
                .sorted()
                .toList();
    }

    private static byte[] keyOf(NodeId node, ProofKeys keys) {
        return Objects.requireNonNull(keys.of(node));
    }

    Bytes32 root(ProofKeys keys, long realm) {
        return RingRoot.of(
                realm, members.stream().map(node -> keyOf(node, keys)).toList());
    }
}
