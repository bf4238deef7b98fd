package org.nonos.mesh.routing.path;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;
import org.nonos.mesh.routing.topology.TopologyTable;

/**
 * Decides which relays serve: those of a new circuit, and whether those of a circuit that stands do for a request.
 *
 * <p>Nodes at which a circuit failed a moment ago are avoided, and those that are in many circuits spared, while there
 * is another way that hides as much: else whoever makes circuits fail could talk this node into shorter ones. What a
 * request itself avoids is avoided always. Hops of one introducer do serve before those that failed: a node hears of
 * most others from one peer, and the few of other branches may all be away.
 */
public final class PathSelection {

    private static final int LEAST_CIRCUITS_TO_SPREAD = 5;

    private final Nodes nodes;
    private final TopologyTable topology;
    private final PathChooser chooser;
    private final FirstHops guards;
    private final Suspects suspects;
    private final Vanguards vanguards;

    public PathSelection(
            Nodes nodes,
            TopologyTable topology,
            PathChooser chooser,
            FirstHops guards,
            Suspects suspects,
            Vanguards vanguards) {
        this.vanguards = vanguards;
        this.nodes = nodes;
        this.topology = topology;
        this.chooser = chooser;
        this.guards = guards;
        this.suspects = suspects;
    }

    /**
     * The relays of a new circuit.
     *
     * @param mayBeShort whether the longest path is drawn where there is no full one
     * @param failed where circuits for this request failed
     * @param excluded the relays that the path must not have, even if it is shorter without them
     * @param present the paths of all circuits that there are
     */
    public Optional<Path> choose(
            PathRequest request,
            CircuitPurpose purpose,
            boolean mayBeShort,
            int fare,
            Set<NodeId> failed,
            Set<NodeId> excluded,
            Collection<Path> present,
            Clocks clocks) {
        if (purpose == CircuitPurpose.DIRECT) {
            return nodes.find(request.destination())
                    .filter(node -> node.linked() && node.hasOnionKey())
                    .map(node -> Path.direct(node.id()));
        }
        Set<NodeId> suspected = suspects.at(clocks.steadyMillis());
        // Among few relays, sparing the busy ones would leave just the slow.
        boolean fewAreFast = isSmallMesh() && nodes.all().stream().anyMatch(node -> chooser.isSlow(node.id()));
        Set<NodeId> busy = fewAreFast ? Set.of() : busyMiddles(present);
        long nowMillis = clocks.wallMillis();
        List<NodeId> kept = guards.inOrder(nowMillis);
        Set<NodeId> secondHops = vanguards.of(request.hostedService(), kept, clocks);
        Set<NodeId> blocking = purpose == CircuitPurpose.SERVICE_RENDEZVOUS
                ? Set.of()
                : guards.avoidedFor(request.destination(), nowMillis);
        BiFunction<Relay, PathConstraints, Optional<Path>> find = (last, wanted) -> {
            Function<PathConstraints, Optional<Path>> draw = each -> chooser.pathTo(last, each, mayBeShort, nowMillis);
            PathConstraints constraints = wanted.paying(fare);
            PathConstraints unblocked = constraints.avoidingToo(blocking);
            PathConstraints most = unblocked.avoidingToo(failed);
            PathConstraints careful = most.avoidingToo(suspected);
            Optional<Path> untried = best(Optional.empty(), List.of(careful.sparing(busy), careful), draw);
            // A blocking guard makes honest relays look dead, so they get another chance before that guard does.
            List<PathConstraints> laxer =
                    blocking.isEmpty() ? List.of(most, constraints) : List.of(most, unblocked, constraints);
            return untried.filter(PathChooser::lacksBranchesAtMost).or(() -> best(untried, laxer, draw));
        };

        Predicate<NodeId> hasFailed = node -> failed.contains(node) || suspected.contains(node);
        BiFunction<Relay, PathConstraints, Optional<Path>> forPurpose = purpose == CircuitPurpose.GENERAL
                ? find
                : new ServicePaths(chooser, purpose, kept, hasFailed, find, nowMillis)::choose;
        Optional<Relay> destination = nodes.hop(request.destination())
                .filter(last -> purpose.acceptsDistrusted() || PathChooser.canServe(last));
        return request.choose(
                kept,
                speedsFor(request, nowMillis),
                wanted -> destination.flatMap(last ->
                        forPurpose.apply(last, wanted.avoidingToo(excluded).withSecondHops(secondHops))));
    }

    /**
     * Moves the drawn path of a public fetch's leg to the relays that such legs use least for their rate. This happens only in a
     * small mesh, where a crowd loads every relay, and only for a leg that pays no fare.
     *
     * @param failed where circuits for this request failed
     * @param legs the paths of the public legs that are in use or being built
     */
    public Path spread(Path drawn, PathRequest request, Set<NodeId> failed, Collection<Path> legs, Clocks clocks) {
        long nowMillis = clocks.wallMillis();
        if (request.traffic() != Traffic.ANNOUNCED_LEG || !isSmallMesh()) {
            return drawn;
        }
        Set<NodeId> shunned = new HashSet<>(request.avoid());
        shunned.addAll(failed);
        shunned.addAll(suspects.at(clocks.steadyMillis()));
        shunned.addAll(guards.avoidedFor(request.destination(), nowMillis));
        Optional<Path> better = new LegSpread(chooser, chooser.speeds(nowMillis).shortfalls(), legs)
                .improve(
                        drawn,
                        guards.inOrder(nowMillis),
                        shunned,
                        wanted -> chooser.choose(request.destination(), wanted, nowMillis));
        better.ifPresent(request::take);
        return better.orElse(drawn);
    }

    /**
     * In a swarm all nodes fetch at once, and a slow node needs its uplink for the parts that only it has. The legs of a
     * public fetch therefore share a fast guard rather than use a slow relay.
     */
    private RelaySpeeds speedsFor(PathRequest request, long nowMillis) {
        return request.traffic() == Traffic.ANNOUNCED_LEG ? chooser.speeds(nowMillis) : RelaySpeeds.IGNORED;
    }

    /** The first two hops of a circuit to a node, or the first three of one to a directory or an introduction point. */
    public Optional<Path> chooseStem(int hops, int fare, Clocks clocks) {
        return stems(clocks)
                .chooseStem(PathConstraints.avoiding(suspects.at(clocks.steadyMillis()))
                        .paying(fare))
                .map(full -> new Path(full.hops().subList(0, hops), full.reduced(), full.anonymity()));
    }

    /** Which stems serve as well as the relays of a path that was just drawn. */
    public Predicate<Path> replacingRelaysOf(Path drawn, Set<NodeId> avoid, Clocks clocks) {
        return stems(clocks)
                .replacingRelaysOf(drawn)
                .and(stem -> !isDistrusted(stem) && Collections.disjoint(stem.hops(), avoid));
    }

    private ServicePaths stems(Clocks clocks) {
        long nowMillis = clocks.wallMillis();
        return new ServicePaths(
                chooser,
                CircuitPurpose.DIRECTORY,
                guards.inOrder(nowMillis),
                suspects.at(clocks.steadyMillis())::contains,
                (last, constraints) -> chooser.pathTo(last, constraints, nowMillis),
                nowMillis);
    }

    /** The first full path, or else the longest of all. */
    private static Optional<Path> best(
            Optional<Path> soFar, List<PathConstraints> each, Function<PathConstraints, Optional<Path>> draw) {
        Optional<Path> best = soFar;
        for (PathConstraints constraints : each) {
            Optional<Path> found = draw.apply(constraints);
            if (found.isPresent() && !found.get().reduced()) {
                return found;
            }
            best = hops(found) > hops(best) ? found : best;
        }
        return best;
    }

    private static int hops(Optional<Path> path) {
        return path.map(found -> found.hops().size()).orElse(0);
    }

    /** Nodes that are a middle hop of a third of the circuits. */
    private static Set<NodeId> busyMiddles(Collection<Path> present) {
        if (present.size() < LEAST_CIRCUITS_TO_SPREAD) {
            return Set.of();
        }
        Map<NodeId, Integer> uses = new HashMap<>();
        present.stream()
                .flatMap(path -> path.relays().stream().skip(1))
                .forEach(hop -> uses.merge(hop, 1, Integer::sum));
        uses.values().removeIf(count -> 3 * (count + 1) <= present.size() + 1);
        return uses.keySet();
    }

    /** The path is short, and a full one may soon be known. */
    public boolean isWorthWaiting(Path path, Clocks clocks) {
        long nowMillis = clocks.wallMillis();
        return path.isShort()
                && (awaitsLinkStates(nowMillis) || hasUnlistedLinks(nowMillis) || endsAtNewcomer(path, clocks));
    }

    /** The path is short, and its new destination has yet to confirm a link that one of this node's peers already lists. */
    public boolean awaitsDestinationsList(Path path, Clocks clocks) {
        long nowMillis = clocks.wallMillis();
        NodeId last = path.destination();
        return path.isShort()
                && endsAtNewcomer(path, clocks)
                && nodes.linkedMembers()
                        .anyMatch(peer -> topology.names(peer.id(), last, nowMillis)
                                && !topology.names(last, peer.id(), nowMillis));
    }

    /** This node has peers enough for a full path, and one of them has not published a list since its link came up. */
    private boolean hasUnlistedLinks(long nowMillis) {
        return nodes.linkedMembers().count() >= Path.FULL_HOPS
                && nodes.linkedMembers()
                        .anyMatch(peer -> !topology.names(peer.id(), nodes.own().id(), nowMillis));
    }

    /** A node signs its first list a second after its first link, so that list may name this node alone although more links stand. */
    private boolean endsAtNewcomer(Path path, Clocks clocks) {
        return nodes.linkedMembers().count() >= Path.FULL_HOPS
                && nodes.find(path.destination())
                        .filter(last -> last.isNewcomer(clocks.steadyMillis()))
                        .isPresent()
                && topology.neighbours(path.destination(), clocks.wallMillis()).size() < Path.FULL_HOPS;
    }

    /** The node, if it has no link and can be dialled at the addresses that it has signed. */
    public Optional<Relay> toDial(NodeId node) {
        return nodes.find(node).filter(it -> !it.linked() && nodes.isDiallable(it));
    }

    public boolean isSelf(NodeId destination) {
        return destination.equals(nodes.own().id());
    }

    public boolean isSmallMesh() {
        return chooser.isSmallMesh();
    }

    /** There are nodes enough for a full path, and the map is not complete yet. */
    public boolean awaitsLinkStates(long nowMillis) {
        return nodes.meshSize() > Path.FULL_HOPS
                && nodes.all().stream()
                        .anyMatch(node ->
                                node.hasOnionKey() && node.isPresent() && !topology.hasFresh(node.id(), nowMillis));
    }

    /** Which circuits that stand do for a request. */
    public Predicate<Path> serving(PathRequest request, long nowMillis) {
        List<NodeId> kept = guards.inOrder(nowMillis);
        RelaySpeeds speeds = speedsFor(request, nowMillis);
        Set<NodeId> blocking = guards.avoidedFor(request.destination(), nowMillis);
        return path -> path.destination().equals(request.destination())
                && !blocking.contains(path.hops().getFirst())
                && !speeds.hasSlowRelay(path)
                && path.relays().stream().noneMatch(request.avoid()::contains)
                && !isDistrusted(path)
                && request.suits(path, kept);
    }

    public boolean isBanned(Path path) {
        return path.hops().stream().anyMatch(nodes::isBanned);
    }

    public boolean isDistrusted(Path path) {
        return path.hops().stream()
                .flatMap(hop -> nodes.find(hop).stream())
                .anyMatch(node -> node.verdict() == TrustLevel.DISTRUSTED);
    }

    /** Returns whether this path has one of these relays, although a path of its length exists without them. */
    public boolean canDoWithout(Set<NodeId> relays, Path standing, long nowMillis) {
        Set<NodeId> used = new HashSet<>(standing.relays());
        used.retainAll(relays);
        return !used.isEmpty()
                && chooser.choose(standing.destination(), PathConstraints.avoiding(used), nowMillis)
                        .filter(fresh ->
                                fresh.hops().size() >= Math.min(standing.hops().size(), Path.FULL_HOPS))
                        .isPresent();
    }

    /** Whether a new circuit would hide more than this one that stands. */
    public boolean isOutdone(Path standing, long nowMillis) {
        return standing.reduced()
                && chooser.choose(standing.destination(), PathConstraints.avoiding(Set.of()), nowMillis)
                        .filter(fresh -> fresh.hops().size() > standing.hops().size() || !fresh.reduced())
                        .isPresent();
    }
}
