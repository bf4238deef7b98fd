package org.nonos.mesh.routing;

import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.routing.path.RollUse;
import org.nonos.mesh.routing.topology.Roll;

/** Tells the other layers who keeps records, once the roll serves; of changes, at most once a minute. */
final class StorerNews {

    private static final long APART_MILLIS = 60_000;
    private static final long NO_ROLL = -1;

    private final Roll roll;
    private final RadiusRule rule;

    private Storers told = Storers.NONE;
    private long toldChanges = NO_ROLL;
    private long notBeforeMillis = Long.MIN_VALUE;

    StorerNews(Roll roll, RadiusRule rule) {
        this.roll = roll;
        this.rule = rule;
    }

    void tick(RollUse use, long steadyMillis, Effects<RoutingEffect> out) {
        long changes = use == RollUse.NONE ? NO_ROLL : roll.storerChanges();
        if (changes != toldChanges && steadyMillis >= notBeforeMillis) {
            toldChanges = changes;
            notBeforeMillis = steadyMillis + APART_MILLIS;
            told = use == RollUse.NONE
                    ? Storers.NONE
                    : new Storers(rule.next(told.radius(), roll.size()), roll.storers());
            out.add(new RoutingEffect.StorersChanged(told));
        }
    }

    Storers told() {
        return told;
    }
}
