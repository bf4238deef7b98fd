package org.nonos.mesh.routing.path;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.routing.path.PathChooser.Apart;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Relay;

/** One choice of a path whose relays dial each other: guard, middle hop, a door if it takes one, destination. */
final class RollDraw {

    private final PathChooser chooser;
    private final Nodes nodes;
    private final Relay last;
    private final Predicate<Relay> isMiddle;
    private final boolean doorsFirst;

    /** @param doorsFirst whether the destination's line may be out of date */
    RollDraw(PathChooser chooser, Nodes nodes, Relay last, Predicate<Relay> isMiddle, boolean doorsFirst) {
        this.chooser = chooser;
        this.nodes = nodes;
        this.last = last;
        this.isMiddle = isMiddle;
        this.doorsFirst = doorsFirst;
    }

    Optional<List<NodeId>> full(List<Relay> firsts, Apart apart) {
        List<Relay> dialling = firsts.stream()
                .filter(first -> first.dials() && chooser.areApart(first, last, apart))
                .toList();
        if (dialling.isEmpty()) {
            return Optional.empty();
        }
        Relay first = dialling.size() == 1 ? dialling.getFirst() : chooser.pick(dialling);
        return doorsFirst
                ? byDoor(first, apart).or(() -> byLine(first, apart))
                : byLine(first, apart).or(() -> byDoor(first, apart));
    }

    private Optional<List<NodeId>> byLine(Relay first, Apart apart) {
        return last.isListed()
                ? middle(first, last, apart).map(middle -> List.of(first.id(), middle, last.id()))
                : Optional.empty();
    }

    /** The destination chose its doors, so nothing is gained by keeping them apart from it. */
    private Optional<List<NodeId>> byDoor(Relay first, Apart apart) {
        List<Relay> doors = new ArrayList<>();
        for (NodeId id : nodes.doors().find(last.id()).map(DoorList::doors).orElse(List.of())) {
            nodes.find(id)
                    .filter(door -> serves(door) && areApart(door, first, apart))
                    .ifPresent(doors::add);
        }
        while (!doors.isEmpty()) {
            Relay door = chooser.pickListed(doors);
            Optional<NodeId> middle = middle(first, door, apart);
            if (middle.isPresent()) {
                return Optional.of(List.of(first.id(), middle.get(), door.id(), last.id()));
            }
            doors.remove(door);
        }
        return Optional.empty();
    }

    private Optional<NodeId> middle(Relay first, Relay next, Apart apart) {
        List<Relay> middles = nodes.all().stream()
                .filter(node -> serves(node) && first.canDial(node) && node.canDial(next))
                .filter(node ->
                        areApart(node, first, apart) && areApart(node, next, apart) && areApart(node, last, apart))
                .toList();
        return middles.isEmpty()
                ? Optional.empty()
                : Optional.of(chooser.pickListed(middles).id());
    }

    private boolean serves(Relay node) {
        return node.isListedRelay() && isMiddle.test(node);
    }

    private boolean areApart(Relay a, Relay b, Apart apart) {
        return !a.id().equals(b.id()) && chooser.areApart(a, b, apart);
    }
}
