package org.nonos.mesh.apps.sharing.zone.mirror;

import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Another mirror of a zone, as this one has audited it.
 *
 * @param challenge asked again until it is answered, so that a mirror cannot wait for one that suits it
 * @param countsUntilMillis unlimited while it answers; 0 after a false answer
 */
record Replica(NodeId node, long challenge, long auditAtMillis, long countsUntilMillis) {
    /** Long enough that restarts and weekends cause no copying. */
    private static final long GRACE_MILLIS = 72 * Intervals.HOUR;

    static Replica answering(NodeId node, long auditInMillis, ZoneContext context) {
        return new Replica(node, context.random().nextLong(), context.nowMillis() + auditInMillis, Long.MAX_VALUE);
    }

    boolean counts(long nowMillis) {
        return nowMillis < countsUntilMillis;
    }

    /** Whether it has stopped counting without having lied, as after the loss of its disk. It may be recruited again. */
    boolean hasLapsed(long nowMillis) {
        return countsUntilMillis > 0 && !counts(nowMillis);
    }

    Replica after(MirrorClient.Verdict verdict, ZoneContext context) {
        long now = context.nowMillis();
        return switch (verdict) {
            case PASSED -> answering(node, Intervals.DAY, context);
            case SILENT ->
                new Replica(
                        node,
                        challenge,
                        now + (counts(now) ? Intervals.HOUR / 2 : Intervals.DAY),
                        Math.min(countsUntilMillis, now + GRACE_MILLIS));
            case FAILED -> new Replica(node, challenge, Long.MAX_VALUE, 0);
        };
    }
}
