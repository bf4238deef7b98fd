package org.nonos.mesh.routing.path;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/**
 * One choice of a path to a rendezvous point, an introduction point or a descriptor directory: a full path to a last relay, and
 * one hop more. The last relay is drawn by speed alone from all that reach the point, this node and its guards among them. So the point
 * learns nothing from the hop that it sees, and whoever names the point, be it this node, has no say in the hops before.
 */
final class ServicePaths {

    /** Relays that are tried for one place and one way of reaching the next; each costs the draw of a whole path. */
    private static final int MAX_TRIED = 4;

    private final PathChooser chooser;
    private final Nodes nodes;
    private final CircuitPurpose purpose;
    private final List<NodeId> guards;
    private final Predicate<NodeId> hasFailed;
    private final BiFunction<Relay, PathConstraints, Optional<Path>> general;
    private final long nowMillis;

    /** @param general the best path to a node by the general rules */
    ServicePaths(
            PathChooser chooser,
            CircuitPurpose purpose,
            List<NodeId> guards,
            Predicate<NodeId> hasFailed,
            BiFunction<Relay, PathConstraints, Optional<Path>> general,
            long nowMillis) {
        this.chooser = chooser;
        this.nodes = chooser.nodes();
        this.purpose = purpose;
        this.guards = guards;
        this.hasFailed = hasFailed;
        this.general = general;
        this.nowMillis = nowMillis;
    }

    Optional<Path> choose(Relay point, PathConstraints constraints) {
        if (chooser.nodesKnown() < PathChooser.FEW_NODES) {
            return general.apply(point, constraints);
        }
        // Nobody else picks this point, and it sees few of the client's circuits: the extra hop would only slow the
        // data. But a mirror is not to see vanguards.
        if (purpose == CircuitPurpose.CLIENT_RENDEZVOUS
                || (purpose == CircuitPurpose.MIRROR && constraints.secondHops().isEmpty())) {
            return general.apply(point, constraints).or(() -> endingIn(List.of(point), constraints));
        }
        return endingIn(List.of(point), constraints)
                .or(() -> general.apply(point, constraints).map(ServicePaths::reduced));
    }

    /** The hops up to a last relay, for a point that is not known yet. */
    Optional<Path> chooseStem(PathConstraints constraints) {
        List<Relay> relays = verified(relay -> chooser.rollUse() == RollUse.FIRST
                        ? relay.isListedRelay()
                        : relay.hasOnionKey() && relay.relays())
                .filter(relay -> PathChooser.canServe(relay) && !hasFailed.test(relay.id()))
                .toList();
        Optional<NodeId> guard =
                hops(guards).filter(Relay::linked).map(Relay::id).findFirst();
        return chooser.shuffledBySpeed(relays, nowMillis).stream()
                .limit(MAX_TRIED)
                .flatMap(relay -> general.apply(relay, constraints).stream())
                .filter(stem -> stem.hops().size() == Path.FULL_HOPS
                        && guard.equals(Optional.of(stem.hops().getFirst())))
                .findFirst();
    }

    /** The stems that could have been drawn in the place of this path's relays, given its first hop. */
    Predicate<Path> replacingRelaysOf(Path drawn) {
        List<NodeId> reaching = nodes.hop(drawn.destination()).stream()
                .flatMap(point -> waysTo(point).stream())
                .map(way -> way.map(Relay::id).toList())
                .filter(way -> way.contains(drawn.relays().getLast()))
                .findFirst()
                .orElse(List.of());
        return stem -> stem.hops().getFirst().equals(drawn.hops().getFirst())
                && (!stem.reduced() || stem.anonymity().equals(drawn.anonymity()))
                && stem.hops().size() == drawn.relays().size()
                && (stem.hops().size() == Path.FULL_HOPS || isAsFarApart(stem.destination(), drawn))
                && reaching.contains(stem.destination())
                && stem.hops().stream().noneMatch(hasFailed.or(drawn.destination()::equals));
    }

    /** Whether a middle hop lies as far from the path's destination as its own does. */
    private boolean isAsFarApart(NodeId middle, Path drawn) {
        return Arrays.stream(PathChooser.Apart.values())
                .allMatch(apart -> areApart(middle, drawn.destination(), apart)
                        || !areApart(drawn.relays().getLast(), drawn.destination(), apart));
    }

    private boolean areApart(NodeId one, NodeId other, PathChooser.Apart apart) {
        return nodes.hop(one)
                .flatMap(a -> nodes.hop(other).map(b -> chooser.areApart(a, b, apart)))
                .orElse(false);
    }

    /** This node may be one. */
    private Stream<Relay> verified(Predicate<Relay> suits) {
        return Stream.concat(
                nodes.preferringVerified(suits).stream(),
                nodes.hop(nodes.own().id()).filter(suits).filter(own -> !own.lacksVerification()).stream());
    }

    /** Draws the relay before these hops; where no full path leads to it, also the one before that. */
    private Optional<Path> endingIn(List<Relay> tail, PathConstraints constraints) {
        if (Path.FULL_HOPS + tail.size() > Path.MAX_HOPS) {
            return Optional.empty();
        }
        for (Relay relay : relaysBefore(tail, constraints)) {
            Optional<Path> path = through(relay, tail, constraints)
                    .or(() -> endingIn(
                            Stream.concat(Stream.of(relay), tail.stream()).toList(), constraints));
            if (path.isPresent()) {
                return path;
            }
        }
        return Optional.empty();
    }

    private Optional<Path> through(Relay relay, List<Relay> tail, PathConstraints constraints) {
        PathConstraints onwards = constraints.sparing(Set.of(tail.getFirst().id()));
        return Stream.of(apartFrom(tail.getLast(), relay, onwards), onwards)
                .distinct()
                .flatMap(each -> general.apply(relay, each).stream())
                .filter(head ->
                        head.hops().size() >= Path.FULL_HOPS && head.hops().size() + tail.size() <= Path.MAX_HOPS)
                .findFirst()
                .map(head -> head.followedBy(tail.stream().map(Relay::id).toList()));
    }

    /**
     * A first hop that is the point, or in its network, would see both ends. A service keeps its guard for a rendezvous all the
     * same: a visitor can name every node in turn, and would find the guard by the other one's delay.
     */
    private PathConstraints apartFrom(Relay point, Relay relay, PathConstraints constraints) {
        if (purpose == CircuitPurpose.SERVICE_RENDEZVOUS) {
            return constraints;
        }
        Set<NodeId> avoided = new HashSet<>(constraints.avoidFirst());
        avoided.add(point.id());
        List<NodeId> near = nodes.linked().stream()
                .filter(peer -> !PathChooser.networksDiffer(peer, point))
                .map(Relay::id)
                .toList();
        if (guards.stream().anyMatch(guard -> !near.contains(guard) && !guard.equals(relay.id()))) {
            avoided.addAll(near);
        }
        return constraints.startingApartFrom(avoided);
    }

    /** In the order in which they are tried. */
    private List<Relay> relaysBefore(List<Relay> tail, PathConstraints constraints) {
        List<Relay> relays = new ArrayList<>();
        for (Stream<Relay> way : waysTo(tail.getFirst())) {
            List<Relay> candidates = way.filter(relay -> !constraints.avoid().contains(relay.id()))
                    .filter(relay -> tail.stream().noneMatch(hop -> hop.id().equals(relay.id())))
                    .filter(relay -> purpose.acceptsDistrusted() || PathChooser.canServe(relay))
                    .filter(relay -> purpose.acceptsBanned() || !relay.isBanned())
                    .toList();
            // Distrusted ones come last, but do come: a point could choose one as its only neighbour.
            chooser.shuffledBySpeed(candidates, nowMillis).stream()
                    .sorted(Comparator.comparing((Relay relay) -> !PathChooser.canServe(relay))
                            .thenComparing(relay -> hasFailed.test(relay.id())))
                    .limit(MAX_TRIED)
                    .forEach(relays::add);
        }
        return relays;
    }

    /** The relays that can extend a circuit to a node, by way, in the order of {@link PathDraw#full}. */
    private List<Stream<Relay>> waysTo(Relay next) {
        Stream<Relay> edges = hops(chooser.topology().neighbours(next.id(), nowMillis))
                .filter(relay -> next.hasOnionKey() && relay.hasOnionKey() && relay.relays());
        Stream<Relay> dialling = verified(relay -> relay.isListedRelay() && relay.canDial(next));
        Stream<Relay> doors = nodes.doors().find(next.id()).stream()
                .flatMap(list -> hops(list.doors()))
                .filter(Relay::isListedRelay);
        boolean doorsFirst = hasFailed.test(next.id()) || next.lacksVerification();
        return switch (chooser.rollUse()) {
            case NONE -> List.of(edges);
            case FALLBACK -> doorsFirst ? List.of(edges, doors, dialling) : List.of(edges, dialling, doors);
            case FIRST -> doorsFirst ? List.of(doors, dialling, edges) : List.of(dialling, doors, edges);
        };
    }

    private Stream<Relay> hops(List<NodeId> ids) {
        return ids.stream().flatMap(id -> nodes.hop(id).stream());
    }

    private static Path reduced(Path path) {
        return path.reduced()
                ? path
                : new Path(path.hops(), true, "reduced anonymity: too few links for a hidden service");
    }
}
