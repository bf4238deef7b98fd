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
            long quiet = leg.quietMillis(nowMillis);
            boolean waits = leg.waits() || !leg.isOpen() && !leg.isDraining();
            if (!leg.isHeard() && waits && quiet > timing.openMillis()) {
                user.lost(leg, "no circuit to a holder came up in time", nowMillis, out);
            } else if (leg.isHeard() && waits && quiet > timing.replyMillis()) {
                if (!sessions.wasDelayedSince(nowMillis - quiet) && isSilentEverywhere(leg.holder(), nowMillis)) {
                    out.add(new Observe(leg.holder(), Behaviour.SILENT, "holder-silent"));
                }
                user.lost(leg, "a holder stopped responding", nowMillis, out);
            }
        }
    }

    /** A holder that answers on another leg is not to blame for what happens on the way. */
    private boolean isSilentEverywhere(NodeId holder, long nowMillis) {
        return legs.endingAt(holder).stream()
                .noneMatch(leg -> leg.isHeard() && leg.quietMillis(nowMillis) <= timing.replyMillis());
    }
}
