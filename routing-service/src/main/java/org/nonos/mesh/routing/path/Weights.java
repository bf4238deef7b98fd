package org.nonos.mesh.routing.path;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.routing.topology.Branches;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.TopologyTable;

/**
 * {@code min(observed bandwidth, claimed, 20 × median)^0.75 × age × trust} for the nodes that can be hops. Trust grows from an unscored
 * node's to 1 with the score, so that a node never loses by being trusted a little.
 *
 * <p>Bandwidths and branches are looked up for all nodes at once and kept: in a small mesh while it stays as it is, at
 * most ten seconds; in a large one for a minute, or until a sixteenth of it has come or gone. Trust counts as it is now.
 */
public final class Weights {

    private static final int SMALL = 256;
    private static final long KEEP_SMALL_MILLIS = 10_000;
    private static final long KEEP_MILLIS = 60_000;
    private static final long FULL_AGE_MILLIS = 8 * 86_400_000L;

    /** So many circuits held add a quarter to a score: half of what as many MiB do. */
    private static final int MOST_CIRCUITS = 256;

    private static final double SCORE_OF_CIRCUITS = 0.25;

    private final PathPolicy policy;
    private final Nodes nodes;
    private final TopologyTable topology;
    /** Of those above the floor. */
    private final Map<NodeId, Long> observed = new HashMap<>();

    private final CarriedRates carried = new CarriedRates();

    private Map<NodeId, Double> slow = Map.of();
    private Map<NodeId, Double> slowByProbes = Map.of();
    private Map<Relay, Double> probed = Map.of();
    private int observedHops;
    private double cap = Double.MAX_VALUE;
    private Branches branches;
    private long atMillis = Long.MAX_VALUE;
    private long version = Long.MIN_VALUE;

    public Weights(PathPolicy policy, Nodes nodes, TopologyTable topology) {
        this.policy = policy;
        this.nodes = nodes;
        this.topology = topology;
        this.branches = Branches.of(nodes);
    }

    /** Looks at the mesh anew where it is time. */
    void refresh(long nowMillis) {
        int hops = nodes.hops();
        boolean small = hops < SMALL;
        boolean old = nowMillis < atMillis || nowMillis - atMillis >= (small ? KEEP_SMALL_MILLIS : KEEP_MILLIS);
        boolean moved = version != nodes.version() && (small || 16 * Math.abs(hops - observedHops) > hops);
        if (old || moved) {
            atMillis = nowMillis;
            branches = version == nodes.version() ? branches : Branches.of(nodes);
            version = nodes.version();
            observe(nowMillis);
        }
    }

    private void observe(long nowMillis) {
        probed = SlowRelays.rates(nodes, topology, policy, nowMillis);
        slow = SlowRelays.of(probed, relay -> carried.of(relay, nowMillis), policy);
        slowByProbes = SlowRelays.of(probed, _ -> 0, policy);
        observed.clear();
        observedHops = nodes.hops();
        for (Relay node : topology.size() == 0 ? nodes.linked() : nodes.all()) {
            long seen = Math.max(topology.observedBytesPerSecond(node.id(), nowMillis), node.bytesPerSecond());
            if (node.isHop() && !node.isGuest() && seen > policy.floorBytesPerSecond()) {
                observed.put(node.id(), seen);
            }
        }
        long[] sorted =
                observed.values().stream().mapToLong(Long::longValue).sorted().toArray();
        int middle = observedHops / 2 - (observedHops - sorted.length);
        cap = policy.medianCap() * (middle < 0 || observedHops == 0 ? policy.floorBytesPerSecond() : sorted[middle]);
    }

    double of(Relay node) {
        return bandwidth(node) * age(node) * trust(node);
    }

    /** For a relay of the roll, as if nobody had measured it. */
    double ofListed(Relay node) {
        double floor = (double) policy.floorBytesPerSecond();
        return Math.pow(Math.min(1, claimed(node) / floor), policy.bandwidthExponent()) * age(node) * trust(node);
    }

    /** The most that the node's own bandwidth class allows, in bytes a second. An idle node understates it, hence the minimum. */
    private double claimed(Relay node) {
        return node.bandwidthClass() == 0
                ? Double.MAX_VALUE
                : Math.max(Math.scalb(250.0, node.bandwidthClass()), policy.floorBytesPerSecond() / 4.0);
    }

    /** From 1 to 2. */
    private double age(Relay node) {
        return 1 + Math.min(1, (double) node.verifiedForMillis(atMillis) / FULL_AGE_MILLIS);
    }

    /** For a choice that is published: without what this node's own circuits have shown. */
    double ofPublic(Relay node) {
        return bandwidth(node) * age(node) * trust(node, publicScore(node));
    }

    private double bandwidth(Relay node) {
        long rate = observed.getOrDefault(node.id(), policy.floorBytesPerSecond());
        return Math.pow(Math.min((double) rate, Math.min(cap, claimed(node))), policy.bandwidthExponent());
    }

    /** 0 where nobody has measured more than the floor. */
    long measuredBytesPerSecond(Relay node) {
        long rate = observed.getOrDefault(node.id(), 0L);
        return rate > policy.floorBytesPerSecond() ? rate : 0;
    }

    /** What its peers have measured, as far as probes can tell; one that is unmeasured counts as fast. */
    double capacity(Relay node) {
        return Math.min(SlowRelays.FAST_BYTES_PER_SECOND, probed.getOrDefault(node, Double.MAX_VALUE));
    }

    /** 1, or less for one of the {@link SlowRelays}. */
    double speed(NodeId node) {
        return slow.getOrDefault(node, 1.0);
    }

    /** Returns the factor without what this node's circuits have shown, so that no destination can influence it. */
    double publishedSpeed(NodeId node) {
        return slowByProbes.getOrDefault(node, 1.0);
    }

    /** Notes that one of this node's circuits has run at this rate. The rate counts from the next {@link #refresh} on. */
    public void carried(Path path, long bytesPerSecond, long nowMillis) {
        path.relays().forEach(relay -> carried.add(relay, bytesPerSecond, nowMillis));
    }

    /** Returns the relays whose published rate is at most half of the median. */
    Set<NodeId> verySlow(long nowMillis) {
        refresh(nowMillis);
        return slowByProbes.keySet().stream()
                .filter(node -> publishedSpeed(node) <= Guards.TOO_SLOW)
                .collect(Collectors.toSet());
    }

    RelaySpeeds speedsInSmallMesh(long nowMillis) {
        refresh(nowMillis);
        return policy.bandwidthExponent() > 0 ? SlowRelays.inSmallMesh(probed) : RelaySpeeds.IGNORED;
    }

    /** With the factor 0 for guests and absent nodes. */
    public Map<NodeId, Double> slowRelays(long nowMillis) {
        refresh(nowMillis);
        Map<NodeId, Double> factors = new HashMap<>(slow);
        nodes.unfitAsPoints().forEach(node -> factors.put(node, 0.0));
        return factors;
    }

    Branches branches() {
        return branches;
    }

    double trust(Relay node) {
        double held = SCORE_OF_CIRCUITS * Math.min(MOST_CIRCUITS, node.circuitsHeld()) / MOST_CIRCUITS;
        return trust(node, (node.doubted() ? 0 : publicScore(node) + node.earned()) + held);
    }

    private static double publicScore(Relay node) {
        return node.verdict() == TrustLevel.TRUSTED ? node.score() : 0;
    }

    private double trust(Relay node, double score) {
        if (node.verdict() == TrustLevel.DISTRUSTED) {
            return 0;
        }
        return policy.unscoredTrust() + (1 - policy.unscoredTrust()) * Math.min(1, score);
    }
}
