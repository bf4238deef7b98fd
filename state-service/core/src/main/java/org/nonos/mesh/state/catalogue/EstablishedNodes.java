package org.nonos.mesh.state.catalogue;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.RecordRoom;

/**
 * The nodes for which tables reserve room: those with a verified address, and those with some trust, which a node behind a NAT can earn
 * too. This node counts only beside some other node, so that nodes which all trust each other, or nobody, keep the same records.
 */
public final class EstablishedNodes {

    /** The step in which trust reports scores; a peer earns it in about an hour. */
    private static final double MIN_SCORE = 0.01;

    /** More than trust keeps scores of by default. */
    private static final int MAX_SCORED = 8_192;

    /** Stands for the maker of a record that names none. */
    static final NodeId NOBODY = new NodeId(Bytes32.ZERO);

    private final NodeId self;
    private final ManifestTable manifests;
    private final Set<NodeId> scored = new HashSet<>();
    private VerifiedNodes verified = VerifiedNodes.NONE;
    private RecordRoom room = RecordRoom.ALL;

    EstablishedNodes(NodeId self, ManifestTable manifests) {
        this.self = self;
        this.manifests = manifests;
        scored.add(self);
    }

    public void scored(NodeId node, double score) {
        if (score < MIN_SCORE ? scored.remove(node) : scored.size() < MAX_SCORED && scored.add(node)) {
            manifests.setEstablished(node, contains(node));
            manifests.setEstablished(self, contains(self));
        }
    }

    void verified(VerifiedNodes now) {
        VerifiedNodes before = verified;
        verified = now;
        Stream.of(scored, before.networks().keySet(), now.networks().keySet())
                .flatMap(Set::stream)
                .forEach(node -> manifests.setEstablished(node, contains(node)));
    }

    /** Returns whether the node has earned some trust, in a mesh of any size. */
    public boolean hasTrust(NodeId node) {
        return scored.contains(node);
    }

    /** Returns whether the node has some trust or a verified address, in a mesh of any size. */
    boolean hasStanding(NodeId node) {
        return hasTrust(node) || verified.contains(node);
    }

    public void room(RecordRoom now) {
        room = now;
    }

    /** Returns whether the disk has room for a new record of this node. */
    boolean hasRoomFor(NodeId node) {
        return switch (room) {
            case ALL -> true;
            case ESTABLISHED -> hasStanding(node);
            case OWN -> node.equals(self);
        };
    }

    private boolean contains(NodeId node) {
        return verified.contains(node) || (scored.contains(node) && (scored.size() > 1 || !verified.isEmpty()));
    }

    /** The established ones among these, in their order, with one verified node of each network. */
    public List<NodeId> among(Collection<NodeId> nodes) {
        List<NodeId> first = verified.firstOfEachNetwork(nodes);
        return nodes.stream()
                .filter(node -> verified.contains(node) ? first.contains(node) : contains(node))
                .toList();
    }
}
