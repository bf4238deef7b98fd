package org.nonos.mesh.routing.path;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.path.PathChooser.Apart;
import org.nonos.mesh.routing.topology.Relay;

/** One choice of a path: what holds still while it is made. Middle hops are drawn before first ones. */
final class PathDraw {

    private final PathChooser chooser;
    private final Relay last;
    private final PathConstraints constraints;
    private final long nowMillis;

    PathDraw(PathChooser chooser, Relay last, PathConstraints constraints, long nowMillis) {
        this.chooser = chooser;
        this.last = last;
        this.constraints = constraints;
        this.nowMillis = nowMillis;
    }

    boolean isFirst(Relay node) {
        return node.hasOnionKey() && isRelay(node) && !constraints.avoidFirst().contains(node.id());
    }

    private boolean isMiddle(Relay node) {
        return isRelay(node) && !constraints.avoidMiddle().contains(node.id());
    }

    private boolean isRelay(Relay node) {
        return chooser.canRelay(node)
                && !node.id().equals(last.id())
                && !constraints.avoid().contains(node.id());
    }

    /**
     * Three hops or more. Where the roll comes first, the hop behind the guard is always drawn from it: a destination that could choose
     * that hop by its links would learn the guard from one visit.
     */
    Optional<List<NodeId>> full(List<Relay> firsts, Apart apart) {
        RollDraw roll = new RollDraw(
                chooser,
                chooser.nodes(),
                last,
                this::isMiddle,
                constraints.avoid().contains(last.id()) || last.lacksVerification(),
                constraints);
        return switch (chooser.rollUse()) {
            case NONE -> overEdges(firsts, apart);
            case FALLBACK -> overEdges(firsts, apart).or(() -> roll.full(firsts, apart));
            case FIRST -> roll.full(firsts, apart).or(() -> roll.towardsEdges(firsts, this::neighbours, apart));
        };
    }

    private Optional<List<NodeId>> overEdges(List<Relay> firsts, Apart apart) {
        return last.hasOnionKey() ? threeHops(firsts, apart).or(() -> fourHops(firsts, apart)) : Optional.empty();
    }

    private Optional<List<NodeId>> threeHops(List<Relay> firsts, Apart apart) {
        List<Relay> middles = neighbours(last).stream()
                .filter(middle -> chooser.areApart(middle, last, apart))
                .filter(middle -> firsts.stream().anyMatch(entry -> joins(entry, middle, apart)))
                .toList();
        if (middles.isEmpty()) {
            return Optional.empty();
        }
        Relay middle = chooser.pickMiddle(middles, constraints.fare());
        Relay first = chooser.pick(
                firsts.stream().filter(entry -> joins(entry, middle, apart)).toList());
        return Optional.of(List.of(first.id(), middle.id(), last.id()));
    }

    private boolean joins(Relay first, Relay middle, Apart apart) {
        return !first.id().equals(middle.id())
                && chooser.areApart(first, middle, apart)
                && chooser.areApart(first, last, apart)
                && chooser.topology().counts(first.id(), middle.id(), nowMillis);
    }

    private Optional<List<NodeId>> fourHops(List<Relay> firsts, Apart apart) {
        List<Relay> usable = firsts.stream()
                .filter(entry -> chooser.areApart(entry, last, apart))
                .toList();
        for (Relay first : shuffled(usable)) {
            List<Relay> seconds = neighbours(first).stream()
                    .filter(second -> chooser.areApart(second, first, apart) && chooser.areApart(second, last, apart))
                    .toList();
            List<List<Relay>> joined = new ArrayList<>();
            List<Relay> thirds = new ArrayList<>();
            for (Relay third : neighbours(last)) {
                List<Relay> before = before(third, first, seconds, apart);
                if (!before.isEmpty()) {
                    thirds.add(third);
                    joined.add(before);
                }
            }
            if (!thirds.isEmpty()) {
                Relay third = chooser.pickMiddle(thirds, 0);
                Relay second = chooser.pickMiddle(joined.get(thirds.indexOf(third)), constraints.fare());
                return Optional.of(List.of(first.id(), second.id(), third.id(), last.id()));
            }
        }
        return Optional.empty();
    }

    private List<Relay> before(Relay third, Relay first, List<Relay> seconds, Apart apart) {
        if (third.id().equals(first.id())
                || !chooser.areApart(third, last, apart)
                || !chooser.areApart(third, first, apart)) {
            return List.of();
        }
        return seconds.stream()
                .filter(second -> !second.id().equals(third.id()))
                .filter(second -> chooser.areApart(second, third, apart))
                .filter(second -> chooser.topology().counts(second.id(), third.id(), nowMillis))
                .toList();
    }

    /** The drawn one first; the order of the others does not matter. */
    private List<Relay> shuffled(List<Relay> firsts) {
        if (firsts.size() < 2) {
            return firsts;
        }
        List<Relay> order = new ArrayList<>(firsts);
        Relay drawn = chooser.pick(firsts);
        order.remove(drawn);
        order.addFirst(drawn);
        return order;
    }

    Optional<List<NodeId>> twoHops(List<Relay> firsts) {
        if (last.id().equals(chooser.nodes().own().id())) {
            // The relay would have to turn back.
            return Optional.empty();
        }
        List<Relay> entries = firsts.stream()
                .filter(entry -> last.hasOnionKey() && chooser.topology().counts(entry.id(), last.id(), nowMillis))
                .toList();
        List<Relay> apart = entries.stream()
                .filter(entry -> chooser.areApart(entry, last, Apart.NETWORK))
                .toList();
        List<Relay> best = apart.isEmpty() ? entries : apart;
        return best.isEmpty()
                ? Optional.empty()
                : Optional.of(List.of(chooser.pick(best).id(), last.id()));
    }

    Optional<List<NodeId>> direct() {
        return last.linked() && last.hasOnionKey() ? Optional.of(List.of(last.id())) : Optional.empty();
    }

    /** Of a node, those that can be middle hops. */
    private List<Relay> neighbours(Relay node) {
        return chooser.topology().neighbours(node.id(), nowMillis).stream()
                .map(chooser::find)
                .flatMap(Optional::stream)
                .filter(next -> next.hasOnionKey() && isMiddle(next))
                .toList();
    }
}
