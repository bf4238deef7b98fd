package org.nonos.mesh.routing.path;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.routing.path.PathChooser.Apart;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/** One choice of a path whose relays dial each other: guard, middle hop, a door if it takes one, destination. */
final class RollDraw {

    /** Of a destination, for a path of five hops. It chooses them, and each has as many again. */
    private static final int MAX_NEIGHBOURS_SEARCHED = 8;

    private final PathChooser chooser;
    private final Nodes nodes;
    private final Relay last;
    private final Predicate<Relay> isMiddle;
    private final boolean doorsFirst;
    private final PathConstraints constraints;
    /** Whether some second hop joins a pair of a first and a third hop. */
    private final Map<List<NodeId>, Boolean> joined = new HashMap<>();

    /** @param doorsFirst whether the destination's line may be out of date */
    RollDraw(
            PathChooser chooser,
            Nodes nodes,
            Relay last,
            Predicate<Relay> isMiddle,
            boolean doorsFirst,
            PathConstraints constraints) {
        this.constraints = constraints;
        this.chooser = chooser;
        this.nodes = nodes;
        this.last = last;
        this.isMiddle = isMiddle;
        this.doorsFirst = doorsFirst;
    }

    Optional<List<NodeId>> full(List<Relay> firsts, Apart apart) {
        return first(firsts, apart)
                .flatMap(first -> doorsFirst
                        ? byDoor(first, apart).or(() -> byLine(first, apart))
                        : byLine(first, apart).or(() -> byDoor(first, apart)));
    }

    /** To a destination with neither line nor door: by the roll to a neighbour of it, or of one of its neighbours. */
    Optional<List<NodeId>> towardsEdges(List<Relay> firsts, Function<Relay, List<Relay>> neighbours, Apart apart) {
        List<Relay> near = last.hasOnionKey() ? neighbours.apply(last) : List.of();
        return first(firsts, apart)
                .flatMap(first -> through(first, near, List.of(), apart)
                        .or(() -> near.stream()
                                .filter(next -> areApart(next, first, apart))
                                .limit(last.isListed() && !doorsFirst ? 0 : MAX_NEIGHBOURS_SEARCHED)
                                .flatMap(next ->
                                        through(first, neighbours.apply(next), List.of(next.id()), apart).stream())
                                .findFirst()));
    }

    private Optional<Relay> first(List<Relay> firsts, Apart apart) {
        List<Relay> usable = firsts.stream()
                .filter(first -> chooser.areApart(first, last, apart))
                .toList();
        return (usable.size() < 2 ? usable.stream().findFirst() : Optional.of(chooser.pick(usable)))
                .filter(first -> hasSecondHop(first, apart));
    }

    /** Checked first: without one, every neighbour of the destination and each of theirs would be tried in vain. */
    private boolean hasSecondHop(Relay first, Apart apart) {
        return secondHops().anyMatch(node -> canFollow(first, node, apart));
    }

    private Stream<Relay> secondHops() {
        return constraints.secondHops().isEmpty()
                ? nodes.all().stream()
                : constraints.secondHops().stream().flatMap(id -> nodes.find(id).stream());
    }

    private Predicate<Relay> joining(Relay first, Relay next, Apart apart) {
        return node -> canFollow(first, node, apart) && node.canDial(next) && areApart(node, next, apart);
    }

    private boolean isJoined(Relay first, Relay next, Apart apart) {
        return joined.computeIfAbsent(
                List.of(first.id(), next.id()), _ -> secondHops().anyMatch(joining(first, next, apart)));
    }

    private boolean canFollow(Relay first, Relay node, Apart apart) {
        return constraints.allowsSecondHop(node.id())
                && serves(node)
                && first.canDial(node)
                && areApart(node, first, apart)
                && areApart(node, last, apart);
    }

    private Optional<List<NodeId>> byLine(Relay first, Apart apart) {
        return last.isListed()
                ? middle(first, last, apart).map(middle -> List.of(first.id(), middle, last.id()))
                : Optional.empty();
    }

    /** The destination chose its doors, so nothing is gained by keeping them apart from it. */
    private Optional<List<NodeId>> byDoor(Relay first, Apart apart) {
        List<Relay> doors = nodes.doors().find(last.id()).map(DoorList::doors).orElse(List.of()).stream()
                .flatMap(id -> nodes.find(id).stream())
                .toList();
        return through(first, doors, List.of(), apart);
    }

    /** @param beyond hops between the one of the candidates and the destination */
    private Optional<List<NodeId>> through(Relay first, List<Relay> candidates, List<NodeId> beyond, Apart apart) {
        List<Relay> doors = new ArrayList<>(candidates);
        doors.removeIf(door -> !serves(door) || !areApart(door, first, apart) || !isJoined(first, door, apart));
        while (!doors.isEmpty()) {
            Relay door = chooser.pickListed(doors, 0);
            Optional<NodeId> middle = middle(first, door, apart);
            if (middle.isPresent() && !beyond.contains(middle.get())) {
                return Optional.of(Stream.of(List.of(first.id(), middle.get(), door.id()), beyond, List.of(last.id()))
                        .flatMap(List::stream)
                        .toList());
            }

            doors.remove(door);
        }
        return Optional.empty();
    }

    private Optional<NodeId> middle(Relay first, Relay next, Apart apart) {
        List<Relay> middles = nodes.preferringVerified(joining(first, next, apart));
        return middles.isEmpty()
                ? Optional.empty()
                : Optional.of(chooser.pickListed(middles, constraints.fare()).id());
    }

    private boolean serves(Relay node) {
        return node.isListedRelay() && isMiddle.test(node);
    }

    private boolean areApart(Relay a, Relay b, Apart apart) {
        return !a.id().equals(b.id()) && chooser.areApart(a, b, apart);
    }
}
