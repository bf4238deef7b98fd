package org.nonos.mesh.state.fetch;

import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Behaviour;
import org.nonos.mesh.state.api.StateEffect.Observe;
import org.nonos.mesh.state.api.Timing;
import org.nonos.mesh.state.remote.Sessions;

/** How long the legs of a fetch may be silent: the first answer may take its time, later ones less. */
final class LegPatience {

    /** A holder cannot keep a leg for longer than this beyond its limit by sending an answer piece by piece. */
    private static final long MAX_ANSWER_MILLIS = 120_000;

    /** A leg may be silent for as long as its last shard took, up to this time, because other readers may share its holder's line. */
    private static final long MAX_EARNED_MILLIS = 60_000;

    private final TransferLegs legs;
    private final Timing timing;
    private final Sessions sessions;
    private final Leg.User user;

    /** @param user told of legs that are lost */
    LegPatience(TransferLegs legs, Timing timing, Sessions sessions, Leg.User user) {
        this.sessions = sessions;
        this.legs = legs;
        this.timing = timing;
        this.user = user;
    }

    void tick(long nowMillis, Effects<StateEffect> out) {
        for (Leg leg : legs.live()) {
            boolean waits = leg.waits() || !leg.isOpen() && !leg.isDraining();
            if (!waits || !hasRunOut(leg, nowMillis)) {
                continue;
            }
            if (leg.isHeard()
                    && !sessions.wasDelayedSince(nowMillis - leg.quietMillis(nowMillis))
                    && !sessions.inflow().isSlow(nowMillis)
                    && isSilentEverywhere(leg.holder(), nowMillis)) {
                out.add(new Observe(leg.holder(), Behaviour.SILENT, "holder-silent"));
            }
            user.lost(
                    leg,
                    leg.isHeard() ? "a holder stopped responding" : "no circuit to a holder came up in time",
                    nowMillis,
                    out);
        }
    }

    /** On a slow line, a silent leg may be waiting behind the bytes of others. */
    private boolean hasRunOut(Leg leg, long nowMillis) {
        long limitMillis = leg.isHeard()
                ? Math.max(timing.replyMillis(), Math.min(leg.fullAnswerMillis(), MAX_EARNED_MILLIS))
                : timing.openMillis();
        return sessions.inflow().hasPassed(nowMillis - leg.silentMillis(nowMillis) + limitMillis + 1, nowMillis)
                || leg.quietMillis(nowMillis) > limitMillis + MAX_ANSWER_MILLIS;
    }

    /** A holder that answers on another leg is not to blame for what happens on the way. */
    private boolean isSilentEverywhere(NodeId holder, long nowMillis) {
        return legs.endingAt(holder).stream()
                .noneMatch(leg -> leg.isHeard() && leg.silentMillis(nowMillis) <= timing.replyMillis());
    }
}
