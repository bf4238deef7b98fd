package org.nonos.mesh.routing;

import java.util.List;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.routing.path.RollUse;
import org.nonos.mesh.routing.topology.Roll;

/** Tells the other layers who keeps records, once the roll serves; of changes, at most once a minute. */
final class StorerNews {

    private static final long APART_MILLIS = 60_000;
    private static final long LONGEST_MILLIS = 3_600_000;

    /** Up to so many verified nodes, each change is told: one more or less moves many descriptors. */
    private static final int FEW_VERIFIED = 256;

    private static final long NO_ROLL = -1;
    private static final int MAX_SUBSTITUTES = 32;

    /** One storer in so many. */
    private static final int MANY_CHANGES = 16;

    private final Roll roll;
    private final RadiusRule rule;

    private Storers told = Storers.NONE;
    private long toldChanges = NO_ROLL;
    private long substitutesDueMillis = Long.MIN_VALUE;
    private long notBeforeMillis = Long.MIN_VALUE;

    StorerNews(Roll roll, RadiusRule rule) {
        this.roll = roll;
        this.rule = rule;
    }

    /** @param verified whether only verified nodes count */
    void tick(RollUse use, boolean verified, long steadyMillis, Effects<RoutingEffect> out) {
        long changes = use == RollUse.NONE ? NO_ROLL : roll.storerChanges(verified);
        boolean switched = use != RollUse.NONE && verified == told.verified().isEmpty();
        if (switched || (changes != toldChanges && steadyMillis >= notBeforeMillis && matters(changes, steadyMillis))) {
            toldChanges = changes;
            notBeforeMillis = steadyMillis + APART_MILLIS;
            Storers next = use == RollUse.NONE
                    ? Storers.NONE
                    : new Storers(rule.next(told.radius(), roll.effectiveSize()), roll.storers(verified), verified);
            told = next.with(told.established());
            out.add(new RoutingEffect.StorersChanged(told));
        }
        if (use == RollUse.NONE && steadyMillis >= substitutesDueMillis) {
            tellSubstitutes(steadyMillis, out);
        }
    }

    private void tellSubstitutes(long steadyMillis, Effects<RoutingEffect> out) {
        List<NodeId> next = roll.storers(false).stream()
                .map(Storers.Storer::node)
                .limit(MAX_SUBSTITUTES)
                .toList();
        substitutesDueMillis = steadyMillis + APART_MILLIS / 6;
        if (!next.equals(told.substitutes())) {
            told = told.withSubstitutes(next);
            out.add(new RoutingEffect.StorersChanged(told));
        }
    }

    /** Where all keep everything any storers will do, and a long list is not made anew for a few that come and go. */
    private boolean matters(long changes, long steadyMillis) {
        return changes == NO_ROLL
                || MANY_CHANGES * (changes - toldChanges) >= told.all().size()
                || (!told.verified().isEmpty() && told.all().size() <= FEW_VERIFIED)
                || told.radius() > 0
                || rule.next(0, roll.effectiveSize()) > 0
                || steadyMillis >= notBeforeMillis + LONGEST_MILLIS;
    }

    void established(EstablishedNodes next, Effects<RoutingEffect> out) {
        if (!next.bestFirst().equals(told.established().bestFirst())) {
            told = told.with(next);
            out.add(new RoutingEffect.StorersChanged(told));
        }
    }

    Storers told() {
        return told;
    }
}
