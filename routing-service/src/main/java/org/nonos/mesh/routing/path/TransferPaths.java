package org.nonos.mesh.routing.path;

import static org.nonos.mesh.routing.path.PathConstraints.NONE;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * The paths of transfers that ask for their legs one by one. Leg 0 is an ordinary path. A further one begins at a guard of its own,
 * and so has a link of its own, and shares no relay with the others where that is possible. A small mesh has too few relays for
 * that to leave fast ones, so there it takes the guard and middle hop with which the legs carry most. No leg hides less than a single circuit.
 */
public final class TransferPaths {
    private static final int MAX_TRANSFERS = 256;
    private static final int MAX_LEGS = 8;
    private static final int MAX_TRIED = 8;

    /** Smaller gains are within the error of probes, and do not replace a random draw. */
    private static final double MIN_GAIN = 1.1;

    private final PathChooser chooser;
    private final Map<Long, Map<Integer, Path>> transfers = new BoundedMap<>(MAX_TRANSFERS);

    public TransferPaths(PathChooser chooser) {
        this.chooser = chooser;
    }

    public PathRequest leg(TransferLeg place, NodeId destination, String vanguards) {
        return new Leg(
                transfers.computeIfAbsent(place.transfer(), _ -> new BoundedMap<>(MAX_LEGS)),
                place.number(),
                destination,
                vanguards);
    }

    private final class Leg implements PathRequest {
        private final Map<Integer, Path> legs;
        private final int number;
        private final NodeId destination;
        private final String vanguards;
        private boolean tried;

        Leg(Map<Integer, Path> legs, int number, NodeId destination, String vanguards) {
            this.vanguards = vanguards;
            this.legs = legs;
            this.number = number;
            this.destination = destination;
        }

        @Override
        public NodeId destination() {
            return destination;
        }

        @Override
        public String hostedService() {
            return vanguards;
        }

        @Override
        public Set<NodeId> avoid() {
            return Set.of();
        }

        @Override
        public Optional<Path> choose(List<NodeId> guards, Function<PathConstraints, Optional<Path>> find) {
            // By capacity, a second try would lead to the relay at which the first has failed.
            boolean byCapacity = !tried && chooser.isSmallMesh();
            tried = true;
            legs.remove(number);
            Optional<Path> chosen = find.apply(NONE)
                    .map(usual -> number == 0
                            ? usual
                            : beside(
                                            wanted -> find.apply(wanted).filter(found -> hidesAsMuch(found, usual)),
                                            guards,
                                            byCapacity)
                                    .orElse(usual));
            chosen.ifPresent(this::take);
            return chosen;
        }

        private static boolean hidesAsMuch(Path found, Path usual) {
            return found.hops().size() >= Math.min(usual.hops().size(), Path.FULL_HOPS)
                    && (!found.reduced() || found.anonymity().equals(usual.anonymity()));
        }

        private Optional<Path> beside(
                Function<PathConstraints, Optional<Path>> find, List<NodeId> guards, boolean byCapacity) {
            PathConstraints ownGuard = NONE.startingApartFrom(firstHops());
            PathConstraints disjoint = ownGuard.avoidingToo(
                    legs.values().stream().flatMap(it -> it.relays().stream()).collect(Collectors.toSet()));
            return find.apply(disjoint.sparing(Set.copyOf(guards)))
                    .or(() -> find.apply(disjoint))
                    .or(() -> find.apply(ownGuard))
                    .map(drawn -> byCapacity ? widest(drawn, guards, find) : drawn);
        }

        private Set<NodeId> firstHops() {
            return legs.values().stream().map(it -> it.hops().getFirst()).collect(Collectors.toSet());
        }

        private Path widest(Path drawn, List<NodeId> guards, Function<PathConstraints, Optional<Path>> find) {
            Map<NodeId, Double> capacities = chooser.capacities();
            ToDoubleFunction<Path> total = path -> FairRates.total(
                    Stream.concat(legs.values().stream(), Stream.of(path)).toList(), capacities);
            Function<NodeId, Set<NodeId>> allBut = node ->
                    capacities.keySet().stream().filter(it -> !it.equals(node)).collect(Collectors.toSet());
            double enough = MIN_GAIN * total.applyAsDouble(drawn);
            return guards.stream()
                    .sorted(Comparator.comparing(firstHops()::contains))
                    .flatMap(guard -> capacities.keySet().stream().map(middle -> List.of(guard, middle, destination)))
                    .filter(hops -> Set.copyOf(hops).size() == Path.FULL_HOPS)
                    .map(hops -> new Path(hops, drawn.reduced(), drawn.anonymity()))
                    .filter(wanted -> total.applyAsDouble(wanted) > enough)
                    .sorted(Comparator.comparingDouble(total).reversed())
                    .limit(MAX_TRIED)
                    .flatMap(wanted -> find
                            .apply(NONE.startingApartFrom(
                                            allBut.apply(wanted.relays().getFirst()))
                                    .sparing(allBut.apply(wanted.relays().getLast())))
                            .stream())
                    .findFirst()
                    .orElse(drawn);
        }

        @Override
        public boolean suits(Path standing, List<NodeId> guards) {
            return number == 0;
        }

        @Override
        public void take(Path path) {
            legs.put(number, path);
        }
    }
}
