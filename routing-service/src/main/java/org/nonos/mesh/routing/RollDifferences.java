package org.nonos.mesh.routing;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Roll;

/**
 * Which peers hold another roll than this node, as after a partition. Each new peer is told the digest, and all are when a
 * reading has brought news. Rolls may differ for good, so readings that bring nothing become rarer.
 */
final class RollDifferences {

    private static final long FIRST_PAUSE_MILLIS = 5_000;
    private static final long LAST_PAUSE_MILLIS = 300_000;
    /** Gossip may be bringing the same news, and readings must not race it from peer to peer. */
    private static final long RETELL_MILLIS = 30_000;

    private final Nodes nodes;
    private final Roll roll;
    // Both of linked peers only.
    private final Set<NodeId> told = new HashSet<>();
    private final Map<NodeId, Long> digests = new LinkedHashMap<>();
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private long nextMillis = Long.MIN_VALUE;
    private long retellAtMillis = Long.MAX_VALUE;

    RollDifferences(Nodes nodes, Roll roll) {
        this.nodes = nodes;
        this.roll = roll;
    }

    void tell(long steadyMillis, Effects<RoutingEffect> out) {
        if (steadyMillis >= retellAtMillis) {
            retellAtMillis = Long.MAX_VALUE;
            told.clear();
        }
        if (told.size() == nodes.linked().size()) {
            return;
        }
        for (Relay peer : nodes.linked()) {
            if (peer.isHop() && told.add(peer.id())) {
                out.add(new RoutingEffect.Send(peer.id(), new RollMessage.Digest(roll.digest())));
            }
        }
    }

    void heard(NodeId peer, long digest) {
        if (digest == roll.digest()) {
            digests.remove(peer);
        } else {
            digests.put(peer, digest);
        }
    }

    /** Whom to read from now. */
    Optional<NodeId> next(long steadyMillis) {
        if (digests.isEmpty() || steadyMillis < nextMillis) {
            return Optional.empty();
        }
        digests.values().removeIf(digest -> digest == roll.digest());
        Optional<NodeId> peer = digests.keySet().stream().findFirst();
        peer.ifPresent(digests::remove);
        nextMillis = steadyMillis + pauseMillis;
        return peer;
    }

    /** A reading has ended. */
    void read(int entries, int news, long steadyMillis) {
        if (news > 0) {
            retellAtMillis = Math.min(retellAtMillis, steadyMillis + RETELL_MILLIS);
        }
        pauseMillis = entries > 0 && news == 0
                ? Math.min(LAST_PAUSE_MILLIS, 4 * pauseMillis)
                : news > 0 ? FIRST_PAUSE_MILLIS : pauseMillis;
    }

    void linkDown(NodeId peer) {
        told.remove(peer);
        digests.remove(peer);
    }

    long dueAtMillis() {
        return digests.isEmpty() ? retellAtMillis : Math.min(retellAtMillis, nextMillis);
    }
}
