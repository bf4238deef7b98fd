package org.nonos.mesh.routing.path;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.topology.Relay;

/**
 * Spreads the legs of public fetches over the relays of a small mesh, in proportion to the relays' measured rates. Each
 * node balances only its own legs, which balances a crowd because all its members do the same. Unlisted traffic is never
 * counted, so it cannot show in these paths.
 */
final class LegSpread {

    /** A new leg counts as a little more than one, so that the first legs go to fast relays even if they must share them. */
    private static final double NEW_LEG = 1.5;

    /** Relays of one network count as one, and this small weight only orders them among themselves. */
    private static final double OWN_LEG = 0.01;

    /** Legs begin only at the first four guards. A fetch with four legs uses those anyway, so no further guard sees this node's traffic. */
    private static final int GUARDS = 4;

    private static final int MAX_TRIED = 8;

    private final Collection<Path> legs;
    private final Map<NodeId, Double> costs = new LinkedHashMap<>();

    /**
     * @param shortfalls says how many times slower than the fastest one a relay is, and omits those that are about as fast
     * @param legs the paths of the public legs that are in use or being built
     */
    LegSpread(PathChooser chooser, Map<NodeId, Double> shortfalls, Collection<Path> legs) {
        this.legs = legs;
        List<Relay> used = legs.stream()
                .flatMap(path -> path.relays().stream())
                .flatMap(hop -> chooser.find(hop).stream())
                .toList();
        List<Relay> relays = chooser.nodes().all().stream()
                .filter(node -> node.hasOnionKey() && chooser.canRelay(node))
                .toList();
        for (Relay relay : chooser.shuffled(relays)) {
            costs.put(relay.id(), shortfalls.getOrDefault(relay.id(), 1.0) * (NEW_LEG + load(relay, used)));
        }
    }

    private static double load(Relay relay, List<Relay> used) {
        double load = 0;
        for (Relay other : used) {
            if (other.id().equals(relay.id())) {
                load += 1 + OWN_LEG;
            } else if (!PathChooser.networksDiffer(relay, other)) {
                load += 1;
            }
        }
        return load;
    }

    /**
     * Returns a path over less loaded relays that hides as much as the drawn one, if there is such a path.
     *
     * @param shunned holds the nodes that must not become relays
     * @param find applies all rules for guards and diversity, and finds no full path where they forbid the wanted relays
     */
    Optional<Path> improve(
            Path drawn, List<NodeId> guards, Set<NodeId> shunned, Function<PathConstraints, Optional<Path>> find) {
        if (drawn.hops().size() != Path.FULL_HOPS) {
            return Optional.empty();
        }
        List<NodeId> usable = costs.keySet().stream()
                .filter(node -> !shunned.contains(node) && !node.equals(drawn.destination()))
                .toList();
        double drawnCost = cost(drawn.relays());
        return guards.stream()
                .limit(GUARDS)
                .filter(usable::contains)
                .flatMap(guard ->
                        usable.stream().filter(middle -> !middle.equals(guard)).map(middle -> List.of(guard, middle)))
                .filter(pair -> cost(pair) < drawnCost && isNew(pair, drawn.destination()))
                // The guards are left to be first hops of later legs.
                .sorted(Comparator.<List<NodeId>>comparingDouble(this::cost)
                        .thenComparing(pair -> guards.contains(pair.getLast())))
                .limit(MAX_TRIED)
                .flatMap(pair ->
                        find.apply(only(pair)).filter(found -> found.relays().equals(pair)).stream())
                .filter(found -> !found.reduced() || found.anonymity().equals(drawn.anonymity()))
                .findFirst();
    }

    private boolean isNew(List<NodeId> relays, NodeId destination) {
        return legs.stream()
                .noneMatch(
                        leg -> leg.relays().equals(relays) && leg.destination().equals(destination));
    }

    private double cost(List<NodeId> relays) {
        return relays.stream()
                .mapToDouble(relay -> costs.getOrDefault(relay, 0.0))
                .sum();
    }

    private PathConstraints only(List<NodeId> pair) {
        return PathConstraints.avoiding(Set.of())
                .startingApartFrom(allBut(pair.getFirst()))
                .sparing(allBut(pair.getLast()));
    }

    private Set<NodeId> allBut(NodeId node) {
        Set<NodeId> others = new HashSet<>(costs.keySet());
        others.remove(node);
        return others;
    }
}
