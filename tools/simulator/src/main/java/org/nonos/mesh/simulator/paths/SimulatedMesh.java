package org.nonos.mesh.simulator.paths;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.routing.path.Path;
import org.nonos.mesh.routing.path.PathPolicy;
import org.nonos.mesh.routing.path.Weights;
import org.nonos.mesh.routing.topology.FirstSeen;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.routing.topology.TopologyTable;

/**
 * A mesh of {@code size} nodes with random links, the first {@code hostile} of them hostile. Every node has an address
 * in a network of its own and has been known for a month. Nothing is signed: nobody reads it from bytes here.
 */
final class SimulatedMesh {

    static final long START_MILLIS = 1_800_000_000_000L;
    /** The hostile node that {@link #lure} sets up. */
    static final int LURE = 0;

    private static final long MONTH_MILLIS = 30 * 86_400_000L;
    private static final long HONEST_RATE = 1_000_000;
    private static final int HONEST_ROOTS = 20;

    final int size;
    final int hostile;
    final Attack attack;
    final TopologyTable topology;
    final FirstSeen seen;
    final Weights weights;
    private final List<Set<Integer>> links = new ArrayList<>();
    private final Map<NodeId, Integer> numbers = new HashMap<>();
    private final double[] trust;
    private final boolean overLinks;
    private boolean lures;

    /**
     * @param degree links that a node has on average; well below the {@link LinkState#MAX_EDGES} that it can name
     * @param overLinks whether paths follow established links; otherwise all nodes are on the roll, and dial
     */
    SimulatedMesh(int size, int hostile, Attack attack, int degree, boolean overLinks, RandomGenerator random) {
        this.overLinks = overLinks;
        this.size = size;
        this.hostile = hostile;
        this.attack = attack;
        this.topology = new TopologyTable(size);
        this.seen = new FirstSeen(size);
        this.trust = new double[size];
        for (int node = 0; node < size; node++) {
            links.add(new TreeSet<>());
            numbers.put(id(node), node);
            seen.saw(id(node), START_MILLIS - MONTH_MILLIS);
            trust[node] = trustOf(node, random);
        }
        link(degree, random);
        publish(START_MILLIS);
        Nodes everyone = view(-1);
        this.weights = new Weights(PathPolicy.DEFAULT, everyone, topology);
    }

    private double trustOf(int node, RandomGenerator random) {
        if (attack != Attack.FARMED) {
            return 0.8;
        }
        return isHostile(node) ? 1 : random.nextDouble(0.6, 0.9);
    }

    /** Ends are drawn evenly, so that no node has more links for standing earlier in the list. */
    private void link(int degree, RandomGenerator random) {
        for (long missing = (long) size * degree / 2; missing > 0; ) {
            int one = random.nextInt(size);
            int other = random.nextInt(size);
            boolean room = links.get(one).size() < LinkState.MAX_EDGES
                    && links.get(other).size() < LinkState.MAX_EDGES;
            if (one != other && room && links.get(one).add(other)) {
                links.get(other).add(one);
                missing--;
            }
        }
    }

    /** One hostile node leaves the roll, and keeps links with hostile nodes alone. Before any user is made. */
    void lure() {
        lures = true;
        links.forEach(peers -> peers.remove(LURE));
        links.get(LURE).clear();
        for (int own = 1; own < hostile && links.get(LURE).size() < LinkState.MAX_EDGES; own++) {
            if (links.get(own).size() < LinkState.MAX_EDGES) {
                links.get(own).add(LURE);
                links.get(LURE).add(own);
            }
        }
        publish(START_MILLIS + 1);
    }

    /** Everybody's list of links anew; the sequence number is the time. */
    void publish(long nowMillis) {
        for (int node = 0; node < size; node++) {
            List<LinkState.Edge> edges = new ArrayList<>();
            for (int peer : links.get(node)) {
                edges.add(new LinkState.Edge(id(peer), 1_000, rate(peer) | TopologyTable.PROBED_BITS));
            }
            LinkState state =
                    new LinkState(id(node), nowMillis, 0, nowMillis + LinkState.MAX_LIFE_MILLIS, edges, new byte[0]);
            topology.offer(state, true, nowMillis);
        }
    }

    /** A transfer runs at the rate of the path's slowest relay. All users share one table, so each learns as much as all together. */
    void carry(Path path, long nowMillis) {
        path.relays().stream()
                .mapToLong(relay -> rate(number(relay)))
                .min()
                .ifPresent(slowest -> weights.carried(path, slowest, nowMillis));
    }

    private boolean isSlow(int node) {
        return attack == Attack.SPEED && !isHostile(node) && node % 7 < 3;
    }

    private long rate(int node) {
        if (isSlow(node)) {
            return HONEST_RATE / 8;
        }
        return attack == Attack.FARMED && isHostile(node) ? 4 * HONEST_RATE : HONEST_RATE;
    }

    /** What one node knows of the others, without its links; of all of them for -1. */
    Nodes view(int self) {
        Nodes nodes = new Nodes(id(self), size);
        for (int node = 0; node < size; node++) {
            nodes.record(id(node), new byte[32], List.of(endpoint(node)));
            nodes.trust(id(node), TrustLevel.TRUSTED, trust[node]);
            if (attack == Attack.FLOOD) {
                nodes.introduced(id(node), introducer(node));
            }
        }
        if (!overLinks) {
            enrol(nodes);
        }
        return nodes;
    }

    private void enrol(Nodes nodes) {
        Roll roll = new Roll(new Realm("simulated"), nodes, size);
        RollLine.OnionKeysHash keys = RollLine.hashOf(new byte[32]);
        for (int node = 0; node < size; node++) {
            Endpoint at = Endpoint.parse(endpoint(node)).asOptional().orElseThrow();
            if (lures && node == LURE) {
                continue;
            }

            roll.add(new RollLine(
                    id(node),
                    START_MILLIS / 60_000,
                    RollLine.MOST_MINUTES,
                    true,
                    false,
                    Math.getExponent(rate(node) / 125.0),
                    keys,
                    at,
                    new byte[0]));
        }
        nodes.rollIsWhole(true);
    }

    /** Honest nodes hang from twenty roots, hostile ones from the first of theirs. */
    private NodeId introducer(int node) {
        return isHostile(node) ? id(0) : id(hostile + node % HONEST_ROOTS);
    }

    static String endpoint(int node) {
        return (11 + node / 250) + "." + node % 250 + ".0.1:1";
    }

    Set<Integer> links(int node) {
        return links.get(node);
    }

    boolean isHostile(int node) {
        return node < hostile;
    }

    boolean isHostile(NodeId node) {
        return isHostile(number(node));
    }

    int number(NodeId node) {
        return numbers.getOrDefault(node, size);
    }

    /** Of all weight, what the hostile nodes have, before any cap. */
    double hostileWeightShare() {
        if (attack == Attack.SPEED) {
            return hostile
                    / IntStream.range(0, size)
                            .mapToDouble(node -> isSlow(node) ? 0 : 1)
                            .sum();
        }
        if (attack != Attack.FARMED) {
            return (double) hostile / size;
        }
        double of = 0;
        double all = 0;
        for (int node = 0; node < size; node++) {
            double weight = Math.pow((double) rate(node), 0.75) * (0.25 + 0.75 * trust[node]);
            all += weight;
            of += isHostile(node) ? weight : 0;
        }
        return of / all;
    }

    static NodeId id(int node) {
        return NodeId.of(ByteBuffer.allocate(32).putInt(node).array());
    }
}
