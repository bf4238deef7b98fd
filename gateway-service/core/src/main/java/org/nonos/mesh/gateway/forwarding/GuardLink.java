package org.nonos.mesh.gateway.forwarding;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which link is the one to this node's guard, and when it is due cover traffic: cells like those by which a silent circuit changes
 * its keys. Only this link is padded, since only here an observer could tell when the node's user is active.
 */
final class GuardLink {
    /** Of what a link has begun before, so much still counts with each new circuit. */
    private static final double FADING = 0.9;

    private final Circuits circuits;
    private final long cycleMillis;
    private @Nullable PlaneLink link;
    private long coverAtMillis = Long.MAX_VALUE;

    GuardLink(Circuits circuits, long cycleMillis) {
        this.circuits = circuits;
        this.cycleMillis = cycleMillis;
    }

    boolean is(PlaneLink other) {
        return other.equals(link);
    }

    /** Answers the links whose role has changed. The further legs of a fetch begin at other guards, and change nothing. */
    List<PlaneLink> circuitBegins(PlaneLink at) {
        circuits.links.values().forEach(each -> each.ownCircuits *= FADING);
        at.ownCircuits++;
        PlaneLink before = link != null && link.equals(circuits.links.get(link.peer)) ? link : null;
        if (before != null && at.ownCircuits <= 2 * before.ownCircuits + 1) {
            return List.of();
        }
        link = at;
        plan();
        return before == null ? List.of(at) : List.of(before, at);
    }

    long coverAtMillis(PlaneLink of) {
        return is(of) && of.padding.isOn() ? coverAtMillis : Long.MAX_VALUE;
    }

    /** In every second cycle without a circuit, on average: all of them would cost 35 MB a day. */
    boolean isDueCover(PlaneLink of) {
        if (circuits.nowMillis < coverAtMillis(of)) {
            return false;
        }
        plan();
        return of.circuits.size() == 0 && circuits.random.nextBoolean();
    }

    private void plan() {
        coverAtMillis = circuits.nowMillis + cycleMillis * 9 / 10 + circuits.random.nextLong(cycleMillis / 5 + 1);
    }
}
