package org.nonos.mesh.gossip;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Lets a few roll entries and operator events of each established signer pass a peer's full queue. Honest peers pass a flood on, so
 * their own buckets are empty while it lasts. The signer is only claimed at this point, so each peer has an allowance of its own.
 */
final class ReservedRate {

    private static final double SIGNER_PER_SECOND = 1.0 / 300;
    private static final int SIGNER_BURST = 4;
    private static final int GROUP_PER_SECOND = 4;
    private static final int GROUP_BURST = 32;

    /** Groups of ranks double in size, so keys that are younger than all honest ones share at most one group with them. */
    private static final int FIRST_GROUP_RANKS = 32;

    private record Claim(NodeId peer, NodeId signer) {}

    private record Group(NodeId peer, int number) {}

    private final Map<Claim, TokenBucket> claims;
    private final Map<Group, TokenBucket> groups;
    private EstablishedNodes established = EstablishedNodes.NONE;

    ReservedRate(GossipLimits limits) {
        this.claims = new BoundedMap<>(4 * limits.origins());
        this.groups = new BoundedMap<>(limits.origins());
    }

    void reserveFor(EstablishedNodes next) {
        established = next;
    }

    boolean covers(NodeId signer) {
        return established.contains(signer);
    }

    boolean take(NodeId peer, GossipItem item, long nowMillis) {
        return claimedSigner(item)
                .filter(this::covers)
                .map(signer -> take(new Claim(peer, signer), nowMillis))
                .orElse(false);
    }

    private boolean take(Claim claim, long nowMillis) {
        Group group =
                new Group(claim.peer(), Integer.highestOneBit(established.rankOf(claim.signer()) / FIRST_GROUP_RANKS));
        return claims.computeIfAbsent(claim, _ -> new TokenBucket(SIGNER_PER_SECOND, SIGNER_BURST, nowMillis))
                        .take(nowMillis)
                && groups.computeIfAbsent(group, _ -> new TokenBucket(GROUP_PER_SECOND, GROUP_BURST, nowMillis))
                        .take(nowMillis);
    }

    /** Both kinds name their signer after the first byte. */
    private static Optional<NodeId> claimedSigner(GossipItem item) {
        boolean reserved = item.kind() == GossipKind.ROLL_LINE || item.kind() == GossipKind.OPERATOR_EVENT;
        return reserved && item.payload().length > Bytes32.LENGTH
                ? Optional.of(NodeId.of(Arrays.copyOfRange(item.payload(), 1, 1 + Bytes32.LENGTH)))
                : Optional.empty();
    }
}
