package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.onionservice.NetworkRing;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;
import org.nonos.mesh.protocol.topology.VerifiedNodes;

/** The nodes that a core knows, and which of them are the directories of a descriptor. */
final class DirectoryView {

    /** Two periods for each of many services. */
    private static final int MAX_PLACED = 256;

    private static final int MAX_PERIODS = 4;

    private final NodeId self;
    private final byte[] realmTag;
    private final Map<Place, List<NodeId>> placed = new BoundedMap<>(MAX_PLACED);
    private final Map<ServicePeriod, NetworkRing> networkRings = new BoundedMap<>(MAX_PERIODS);
    private VerifiedNodes verified = VerifiedNodes.NONE;
    private List<NodeId> others = List.of();
    private Set<NodeId> nonRelays = Set.of();
    private Map<NodeId, Double> slow = Map.of();

    private record Place(NodeId blindedKey, ServicePeriod period) {}

    DirectoryView(NodeId self, byte[] realmTag) {
        this.self = self;
        this.realmTag = realmTag;
    }

    void know(List<NodeId> present) {
        if (!present.equals(others)) {
            others = List.copyOf(present);
            placed.clear();
        }
    }

    /** A new list, with this node in it: a choice that always left it out would point at it. */
    List<NodeId> all() {
        List<NodeId> all = new ArrayList<>(others);
        all.add(self);
        return all;
    }

    void knowVerified(VerifiedNodes present) {
        verified = present;
        networkRings.clear();
    }

    /** A new list of the nodes from which a point is drawn: one relay of each verified network, or else all. */
    List<NodeId> pointCandidates(RandomGenerator random) {
        List<NodeId> drawn = verified.drawOnePerNetwork(node -> !nonRelays.contains(node), random);
        return drawn.isEmpty() ? all() : drawn;
    }

    /** As {@link #directories}, among verified networks; empty without those.  */
    List<NodeId> verifiedDirectories(NodeId blindedKey, ServicePeriod period) {
        DescriptorRing ring = new DescriptorRing(realmTag, period);
        return networkRings
                .computeIfAbsent(period, _ -> new NetworkRing(ring, verified.networks()))
                .nearest(ring.placeOfDescriptor(blindedKey), 2 * DescriptorRing.DIRECTORIES);
    }

    void knowNonRelays(Set<NodeId> present) {
        nonRelays = Set.copyOf(present);
    }

    /** Leaves out the non-relays, then those tried, then those that introduce: each group unless nobody would be left. */
    List<NodeId> rendezvousCandidates(RandomGenerator random, List<NodeId> tried, List<NodeId> introducing) {
        List<NodeId> candidates = pointCandidates(random);
        for (Collection<NodeId> unwanted : List.of(nonRelays, tried, introducing)) {
            if (!unwanted.containsAll(candidates)) {
                candidates.removeAll(unwanted);
            }
        }
        return candidates;
    }

    void knowSlow(Map<NodeId, Double> factors) {
        slow = Map.copyOf(factors);
    }

    /** A slow candidate takes part only with the chance of its factor. */
    NodeId drawBySpeed(List<NodeId> candidates, RandomGenerator random) {
        List<NodeId> kept = candidates.stream()
                .filter(node -> !slow.containsKey(node) || random.nextDouble() < slow.get(node))
                .toList();
        List<NodeId> from = kept.isEmpty() ? candidates : kept;
        return from.get(random.nextInt(from.size()));
    }

    int size() {
        return others.size() + 1;
    }

    /**
     * The directories, followed by as many substitutes; this node may be one. Cached, as
     * finding them hashes every node.
     */
    List<NodeId> directories(NodeId blindedKey, ServicePeriod period) {
        return placed.computeIfAbsent(
                new Place(blindedKey, period),
                _ -> new DescriptorRing(realmTag, period).nearest(blindedKey, all(), 2 * DescriptorRing.DIRECTORIES));
    }
}
