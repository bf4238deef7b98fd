package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.state.reconcile.Neighbourhood;

/**
 * Decides which legs of a direct fetch skip the relays. Each source gets one direct leg. If that leg does not open, relayed legs take its
 * place, until a link to the source comes up after all.
 */
final class DirectLegs {
    /** A dial to a node behind NAT gets no answer, so relays take over after this time. The dial itself goes on. */
    static final long DIAL_MILLIS = 1_000;

    private static final int MAX_FAILURES = 3;
    private static final int MAX_SOURCES = 1_024;

    private final boolean chosen;
    private final Neighbourhood links;
    private final List<Leg> legs = new ArrayList<>();
    private final Map<NodeId, Integer> failures = new BoundedMap<>(MAX_SOURCES);
    private final Set<NodeId> unreached = new LinkedHashSet<>();

    /** @param chosen whether the operator has asked for a direct fetch */
    DirectLegs(boolean chosen, Neighbourhood links) {
        this.chosen = chosen;
        this.links = links;
    }

    boolean isChosen() {
        return chosen;
    }

    /** Returns whether the next leg to the node should be direct. */
    boolean mayTry(NodeId node) {
        int failed = failures.getOrDefault(node, 0);
        return chosen
                && (failed == 0 || (failed < MAX_FAILURES && links.linked().contains(node)));
    }

    void add(Leg leg) {
        legs.removeIf(other -> !other.isLive());
        legs.add(leg);
    }

    boolean contains(Leg leg) {
        return legs.contains(leg);
    }

    /** Returns whether a direct leg to the node is open or opening, so that the node needs no other leg. */
    boolean reaches(NodeId node) {
        return legs.stream()
                .anyMatch(
                        leg -> leg.isLive() && !leg.isDraining() && leg.holder().equals(node));
    }

    /** Returns the legs that have waited too long for a link. */
    List<Leg> overdue(long nowMillis) {
        return legs.stream()
                .filter(leg -> leg.isLive()
                        && leg.way().path().isEmpty()
                        && leg.isOverdue(DIAL_MILLIS, nowMillis)
                        && !links.linked().contains(leg.holder()))
                .toList();
    }

    /** Notes the loss of any leg. Returns true for a direct leg that never opened, which says nothing about its source. */
    boolean lost(Leg leg) {
        if (!contains(leg) || leg.isHeard()) {
            return false;
        }
        failures.merge(leg.holder(), 1, Integer::sum);
        boolean neverOpened = leg.way().path().isEmpty();
        if (neverOpened) {
            unreached.add(leg.holder());
        }
        return neverOpened;
    }

    /** Returns the sources that need a new leg: those whose direct leg has not opened, and those that no longer need their relays. */
    Set<NodeId> takeDue(List<Leg> live) {
        Set<NodeId> due = new LinkedHashSet<>(unreached);
        unreached.clear();
        live.forEach(leg -> due.remove(leg.holder()));
        live.stream()
                .filter(Leg::isOpen)
                .map(Leg::holder)
                .filter(node -> !reaches(node) && mayTry(node))
                .forEach(due::add);
        return due;
    }

    /** Even a fetch that reaches every source through relays has dialled them, so it claims no anonymity. */
    static String anonymity(List<Leg> legs) {
        long relayed = legs.stream()
                .filter(leg -> !leg.way().relays().isEmpty())
                .map(Leg::holder)
                .distinct()
                .count();
        return "no anonymity: direct by choice"
                + (relayed == 0 ? "" : ", " + Plurals.count(relayed, "source") + " through relays");
    }
}
