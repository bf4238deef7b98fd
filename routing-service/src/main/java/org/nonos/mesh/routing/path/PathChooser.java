package org.nonos.mesh.routing.path;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.Subnet;
import org.nonos.mesh.routing.topology.TopologyTable;

/**
 * Draws paths. The first hop is a guard with which a link stands, each next hop is dialled from the roll
 * ({@link RollDraw}) or lies behind an edge that both ends sign,
 * the last hop is the destination, and no node, network or branch of introducers occurs twice. Where the first guard has
 * no neighbour in common with the destination, a second middle hop joins their neighbours; then the next guard is tried.
 *
 * <p>What else serves, in this order, and each says so: hops that share an introducer, or a network; in a small mesh
 * also a first hop that is no guard, then two hops, then one. In a large mesh none of these serve, for there a
 * destination could bring them about by choosing whom it links with. {@link ShortPathRule} decides whether a short path is used, and makes
 * an exception for a large mesh that is closed.
 */
public final class PathChooser {

    /** With no more than these, each circuit takes all of them. */
    public static final int FEW_NODES = 4;

    private final NodeId self;
    private final Nodes nodes;
    private final TopologyTable topology;
    private final PathPolicy policy;
    private final Weights weights;
    private final FirstHops guards;
    private final RandomGenerator random;
    private final CappedDraw draw;

    public PathChooser(
            NodeId self,
            Nodes nodes,
            TopologyTable topology,
            PathPolicy policy,
            Weights weights,
            FirstHops guards,
            RandomGenerator random) {
        this.self = self;
        this.nodes = nodes;
        this.topology = topology;
        this.policy = policy;
        this.weights = weights;
        this.guards = guards;
        this.random = random;
        this.draw = new CappedDraw(policy, random);
    }

    /** How far hops must lie apart. */
    enum Apart {
        NETWORK_AND_BRANCH(""),
        NETWORK("hops share an introducer"),
        NOTHING("hops share a network");

        final String lacks;

        Apart(String lacks) {
            this.lacks = lacks;
        }
    }

    /** A path to a destination that is known and not distrusted. */
    public Optional<Path> choose(NodeId destination, PathConstraints constraints, long nowMillis) {
        return nodes.hop(destination)
                .filter(PathChooser::canServe)
                .flatMap(last -> pathTo(last, constraints, nowMillis));
    }

    /** Whether or not the last hop is distrusted. To this node itself a path is full, or there is none. */
    Optional<Path> pathTo(Relay last, PathConstraints constraints, long nowMillis) {
        return pathTo(last, constraints, isSmallMesh(), nowMillis);
    }

    /** @param mayBeShort whether the longest path is returned where no full one begins at a guard */
    Optional<Path> pathTo(Relay last, PathConstraints constraints, boolean mayBeShort, long nowMillis) {
        weights.refresh(nowMillis);
        PathDraw paths = new PathDraw(this, last, constraints, nowMillis);
        List<Relay> linked = nodes.linked().stream().filter(paths::isFirst).toList();
        List<NodeId> kept = guards.inOrder(nowMillis);
        Optional<Path> full = kept.isEmpty()
                ? byDiversity(apart -> paths.full(linked, apart), "")
                : byDiversity(apart -> first(guards(kept, linked), guard -> paths.full(List.of(guard), apart)), "");
        if (full.isPresent() || !mayBeShort) {
            return full;
        }
        return byDiversity(apart -> paths.full(linked, apart), "the first hop is no kept guard")
                .or(() -> first(guards(kept, linked), guard -> paths.twoHops(List.of(guard)))
                        .or(() -> paths.twoHops(linked))
                        .or(paths::direct)
                        .map(this::shortened));
    }

    private static List<Relay> guards(List<NodeId> kept, List<Relay> linked) {
        return kept.stream()
                .flatMap(guard -> linked.stream().filter(node -> node.id().equals(guard)))
                .toList();
    }

    private static Optional<List<NodeId>> first(List<Relay> guards, Function<Relay, Optional<List<NodeId>>> path) {
        return guards.stream().map(path).flatMap(Optional::stream).findFirst();
    }

    /** @param lacks what is amiss in any case, or empty */
    private Optional<Path> byDiversity(Function<Apart, Optional<List<NodeId>>> find, String lacks) {
        for (Apart apart : Apart.values()) {
            Optional<List<NodeId>> hops = find.apply(apart);
            if (hops.isPresent()) {
                return Optional.of(full(hops.get(), lacks.isEmpty() ? apart.lacks : lacks));
            }
        }
        return Optional.empty();
    }

    private Path full(List<NodeId> hops, String lacks) {
        if (nodesKnown() <= FEW_NODES) {
            return new Path(hops, true, "reduced anonymity: " + known(nodesKnown()));
        }
        return lacks.isEmpty()
                ? new Path(hops, false, Plurals.count(hops.size(), "hop"))
                : new Path(hops, true, "reduced anonymity: " + lacks);
    }

    /** Whether it begins at a guard, has all its hops, and they lie in different networks. */
    static boolean lacksBranchesAtMost(Path path) {
        return !path.reduced() || path.anonymity().endsWith(Apart.NETWORK.lacks);
    }

    /** As the reason for reduced anonymity. */
    public static String known(int nodes) {
        return Plurals.count(nodes, "node") + " known";
    }

    private Path shortened(List<NodeId> hops) {
        String why = nodesKnown() <= FEW_NODES ? known(nodesKnown()) : "too few links";
        return new Path(hops, true, "reduced anonymity: " + why);
    }

    /** Those that can be hops, ourselves included. */
    int nodesKnown() {
        return nodes.meshSize();
    }

    boolean isSmallMesh() {
        return nodes.isSmallerThan(policy.smallMeshNodes());
    }

    static boolean canServe(Relay node) {
        return node.verdict() != TrustLevel.DISTRUSTED;
    }

    boolean canRelay(Relay node) {
        return canServe(node)
                && node.relays()
                && node.isPresent()
                && !node.hasLapsedCertificate()
                && !node.id().equals(self);
    }

    Optional<Relay> find(NodeId id) {
        return nodes.find(id);
    }

    Nodes nodes() {
        return nodes;
    }

    RollUse rollUse() {
        return RollUse.of(nodes, policy);
    }

    TopologyTable topology() {
        return topology;
    }

    /** A quarter of the middle hops are drawn whatever their trust. */
    Relay pickMiddle(List<Relay> candidates, int fare) {
        return pickMiddle(taking(fare, candidates, weights::of), weights::of);
    }

    /** Likewise, without bandwidth: only that of own peers is known, and to favour them would point at this node. */
    Relay pickListed(List<Relay> candidates, int fare) {
        return pickMiddle(taking(fare, candidates, weights::ofListed), weights::ofListed);
    }

    /**
     * Those that take the fare, however little they ask. All, where leaving out the others would more than double somebody's
     * chance: else to ask little, or to make others ask much, would be a way onto paths.
     */
    private List<Relay> taking(int fare, List<Relay> candidates, ToDoubleFunction<Relay> weight) {
        List<Relay> taking = fare == 0
                ? candidates
                : candidates.stream()
                        .filter(node -> Fares.takes(node.lowestFare(), fare))
                        .toList();
        if (taking.isEmpty() || taking.size() == candidates.size()) {
            return candidates;
        }
        double[] free = chances(candidates, weight);
        double[] paid = chances(taking, weight);
        int at = 0;
        for (int i = 0; i < free.length; i++) {
            if (Fares.takes(candidates.get(i).lowestFare(), fare) && paid[at++] > 2 * free[i] * (1 + 1e-9)) {
                return candidates;
            }
        }
        return taking;
    }

    private double[] chances(List<Relay> candidates, ToDoubleFunction<Relay> weight) {
        double[] even = draw.chances(candidates, bySpeed(_ -> 1.0), weights.branches());
        double[] weighed = draw.chances(candidates, bySpeed(weight), weights.branches());
        double share = policy.unbiasedMiddleShare();
        return IntStream.range(0, even.length)
                .mapToDouble(i -> share * even[i] + (1 - share) * weighed[i])
                .toArray();
    }

    /** What the relays that could be the hop behind a guard make of a fare from 1 to 3. */
    public FareOffer offer(int fare, long nowMillis) {
        weights.refresh(nowMillis);
        boolean listed = rollUse() == RollUse.FIRST;
        List<Relay> relays = nodes.all().stream()
                .filter(node -> canRelay(node) && (listed ? node.isListedRelay() : node.hasOnionKey()))
                .toList();
        return FareOffer.of(fare, relays, listed ? weights::ofListed : weights::of, weights);
    }

    private Relay pickMiddle(List<Relay> candidates, ToDoubleFunction<Relay> weight) {
        boolean unbiased = random.nextDouble() < policy.unbiasedMiddleShare();
        return candidates.get(draw.pick(candidates, bySpeed(unbiased ? node -> 1.0 : weight), weights.branches()));
    }

    /** A new list, in an order that no weight has a part in. */
    List<Relay> shuffled(List<Relay> candidates) {
        if (nodes.checksCount()) {
            return NetworkShares.shuffled(candidates, random);
        }
        List<Relay> order = new ArrayList<>(candidates);
        Collections.shuffle(order, random);
        return order;
    }

    private ToDoubleFunction<Relay> bySpeed(ToDoubleFunction<Relay> weight) {
        return node -> weights.speed(node.id()) * weight.applyAsDouble(node);
    }

    /** As {@link #shuffled}, but a slow relay keeps its place only with the chance of its factor, and else comes last. */
    List<Relay> shuffledBySpeed(List<Relay> candidates, long nowMillis) {
        weights.refresh(nowMillis);
        List<Relay> order = new ArrayList<>();
        List<Relay> last = new ArrayList<>();
        for (Relay relay : shuffled(candidates)) {
            (isSlow(relay.id()) && random.nextDouble() >= weights.speed(relay.id()) ? last : order).add(relay);
        }
        order.addAll(last);
        return order;
    }

    /** Of all that can relay, in bytes a second. */
    Map<NodeId, Double> capacities() {
        Map<NodeId, Double> capacities = new LinkedHashMap<>();
        nodes.all().stream()
                .filter(node -> node.isHop() && canRelay(node))
                .forEach(node -> capacities.put(node.id(), weights.capacity(node)));
        return capacities;
    }

    RelaySpeeds speeds(long nowMillis) {
        return isSmallMesh()
                ? weights.speedsInSmallMesh(nowMillis)
                : new RelaySpeeds(List.of(weights.verySlow(nowMillis)), Map.of());
    }

    boolean isSlow(NodeId node) {
        return weights.speed(node) < 1;
    }

    Relay pick(List<Relay> candidates) {
        return candidates.get(draw.pick(candidates, weights::of, weights.branches()));
    }

    boolean areApart(Relay a, Relay b, Apart apart) {
        return switch (apart) {
            case NETWORK_AND_BRANCH ->
                networksDiffer(a, b) && weights.branches().differ(a.id(), b.id());
            case NETWORK -> networksDiffer(a, b);
            case NOTHING -> true;
        };
    }

    /** Nodes of which no address is known lie in no network. */
    static boolean networksDiffer(Relay a, Relay b) {
        Optional<Subnet> subnet = a.subnet();
        return subnet.isEmpty() || !subnet.equals(b.subnet());
    }
}
