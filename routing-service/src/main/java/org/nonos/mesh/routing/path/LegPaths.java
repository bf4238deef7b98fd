package org.nonos.mesh.routing.path;

import static org.nonos.mesh.routing.path.PathConstraints.NONE;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;

/**
 * The paths of one transfer's circuits, its legs. A leg shares no relay with the others where that is possible; else it
 * begins at another guard; else it takes another path. It never hides less than a single circuit would: rather than that
 * it runs through nodes that were to be avoided, and where not even that helps there is none.
 */
public final class LegPaths {

    private static final int DRAWS = 4;

    private final Set<NodeId> avoid;
    private final int most;
    private final Traffic traffic;
    private final List<Leg> legs = new ArrayList<>();

    /** @param most legs that there will be */
    public LegPaths(Set<NodeId> avoid, int most, Traffic traffic) {
        this.avoid = avoid;
        this.most = most;
        this.traffic = traffic;
    }

    public PathRequest add(NodeId destination) {
        Leg leg = new Leg(destination);
        legs.add(leg);
        return leg;
    }

    private final class Leg implements PathRequest {

        private final NodeId destination;
        private @Nullable Path path;

        private Leg(NodeId destination) {
            this.destination = destination;
        }

        @Override
        public NodeId destination() {
            return destination;
        }

        @Override
        public Set<NodeId> avoid() {
            return avoid;
        }

        @Override
        public Traffic traffic() {
            return traffic;
        }

        @Override
        public boolean isVisit() {
            return most == 1;
        }

        @Override
        public Optional<Path> choose(List<NodeId> guards, Function<PathConstraints, Optional<Path>> find) {
            return choose(guards, RelaySpeeds.IGNORED, find);
        }

        @Override
        public Optional<Path> choose(
                List<NodeId> guards, RelaySpeeds speeds, Function<PathConstraints, Optional<Path>> find) {
            path = null;
            PathConstraints wanted = PathConstraints.avoiding(avoid);
            Optional<Path> best = find.apply(NONE)
                    .flatMap(least -> Stream.of(withoutSlow(wanted, speeds, find, least), wanted)
                            .distinct()
                            .flatMap(constraints -> mostDisjoint(guards, find, constraints, least)
                                    .map(drawn -> fastest(drawn, speeds, find, constraints, least))
                                    .stream())
                            .findFirst()
                            .or(() -> draw(find, NONE, least)));
            best.ifPresent(this::take);
            return best;
        }

        private PathConstraints withoutSlow(
                PathConstraints wanted,
                RelaySpeeds speeds,
                Function<PathConstraints, Optional<Path>> find,
                Path least) {
            PathConstraints feasible = wanted;
            for (Set<NodeId> group : speeds.slowGroups()) {
                PathConstraints stricter = feasible.avoidingToo(group);
                if (!stricter.equals(feasible) && draw(find, stricter, least).isPresent()) {
                    feasible = stricter;
                }
            }
            return feasible;
        }

        /** A few more draws may replace a path that has a slower relay. The drawn path wins a tie, so equal relays stay disjoint. */
        private Path fastest(
                Path drawn,
                RelaySpeeds speeds,
                Function<PathConstraints, Optional<Path>> find,
                PathConstraints wanted,
                Path least) {
            if (drawn.relays().stream().noneMatch(speeds.shortfalls()::containsKey)) {
                return drawn;
            }
            return Stream.generate(() -> find.apply(wanted))
                    .limit(DRAWS - 1)
                    .flatMap(Optional::stream)
                    .filter(found -> suits(found, least) && speeds.cost(found) < speeds.cost(drawn))
                    .min(Comparator.comparingDouble(speeds::cost))
                    .orElse(drawn);
        }

        /** The guards are left to be first hops of other legs while there are other middle hops. */
        private Optional<Path> mostDisjoint(
                List<NodeId> guards,
                Function<PathConstraints, Optional<Path>> find,
                PathConstraints wanted,
                Path least) {
            PathConstraints distinctFirst = wanted.startingApartFrom(
                    others().map(other -> other.hops().getFirst()).collect(Collectors.toSet()));
            PathConstraints disjoint = distinctFirst.avoidingToo(taken());
            PathConstraints roomy = most == 1 ? disjoint : disjoint.sparing(new HashSet<>(guards));
            return Stream.of(roomy, disjoint, distinctFirst)
                    .flatMap(constraints -> find.apply(constraints).stream())
                    .filter(found -> suits(found, least))
                    .findFirst()
                    .or(() -> draw(find, wanted, least));
        }

        private Optional<Path> draw(
                Function<PathConstraints, Optional<Path>> find, PathConstraints constraints, Path least) {
            return Stream.generate(() -> find.apply(constraints))
                    .limit(DRAWS)
                    .flatMap(Optional::stream)
                    .filter(found -> suits(found, least))
                    .findFirst();
        }

        private boolean suits(Path found, Path least) {
            return found.hops().size() >= Math.min(least.hops().size(), Path.FULL_HOPS)
                    && (!found.reduced() || least.reduced())
                    && isNew(found);
        }

        /** It must leave to the other legs the guards that it does not begin at. */
        @Override
        public boolean suits(Path standing, List<NodeId> guards) {
            Set<NodeId> taken = taken();
            boolean leavesGuards =
                    most == 1 || standing.relays().stream().skip(1).noneMatch(guards::contains);
            return leavesGuards && standing.relays().stream().noneMatch(taken::contains) && isNew(standing);
        }

        @Override
        public void take(Path taken) {
            path = taken;
        }

        private boolean isNew(Path found) {
            return others().noneMatch(other -> other.hops().equals(found.hops()));
        }

        private Set<NodeId> taken() {
            return others().flatMap(other -> other.hops().stream()).collect(Collectors.toSet());
        }

        private Stream<Path> others() {
            return legs.stream().filter(other -> other != this).flatMap(other -> Stream.ofNullable(other.path));
        }
    }

    /** In words, how far the paths that came of it are apart. */
    public static String disjointness(List<Path> paths, int asked) {
        String count = (paths.size() == asked ? "" : paths.size() + " of ") + Plurals.count(asked, "leg");
        if (paths.size() < 2) {
            return count;
        }
        List<NodeId> relays =
                paths.stream().flatMap(path -> path.relays().stream()).toList();
        List<NodeId> firsts = paths.stream().map(path -> path.hops().getFirst()).toList();
        if (distinct(relays)) {
            return count + ", no relay shared";
        }
        return count + (distinct(firsts) ? ", distinct first hops, later relays shared" : ", relays shared");
    }

    private static boolean distinct(List<NodeId> nodes) {
        return new HashSet<>(nodes).size() == nodes.size();
    }
}
