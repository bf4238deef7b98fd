package org.nonos.mesh.gateway.stream;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** When a bonded stream's legs come and go: it asks for new ones, retires those that drain, and gives up silent ones. */
final class LegSuccession {
    private static final long FIRST_PAUSE_MICROS = 250_000;
    private static final long LONGEST_PAUSE_MICROS = 4_000_000;
    /** A leg that lived as long is replaced without a pause. */
    private static final long STEADY_MICROS = 2_000_000;
    /** A leg that answers after as long shows that those before it had not been given up in haste. */
    private static final long CALM_MICROS = 10_000_000;

    private static final int MOST_DOUBLINGS = 4;

    /** An opener that has never spoken has most likely given up, or has connected at another rendezvous point. */
    private static final long UNCONFIRMED_REVIVE_MILLIS = 30_000;

    private final boolean opener;
    private final StreamLimits limits;
    private final StreamTally tally;
    private final LegTable legs;
    private final SendBuffer sending;
    private final ReceiveBuffer receiving;
    private final List<BondEffect> effects;
    private final PathTrials trials;
    private int opening;
    private long pauseMicros = FIRST_PAUSE_MICROS;
    private long openAtMicros;
    private long legsGoneAtMicros;

    /** Legs given up for their silence since one has last shown to be steady: each doubles how long the next may be silent. */
    private int silences;

    LegSuccession(
            boolean opener,
            StreamLimits limits,
            StreamTally tally,
            LegTable legs,
            SendBuffer sending,
            ReceiveBuffer receiving,
            List<BondEffect> effects,
            long nowMicros) {
        this.opener = opener;
        this.limits = limits;
        this.tally = tally;
        this.legs = legs;
        this.trials = new PathTrials(legs, effects);
        this.sending = sending;
        this.receiving = receiving;
        this.effects = effects;
        this.legsGoneAtMicros = nowMicros;
        this.opening = opener ? 1 : 0;
    }

    void up(int number, long drainAtMicros, long nowMicros) {
        opening = Math.max(0, opening - 1);
        if (legs.size() >= StreamLimits.MAX_LEGS) {
            effects.add(new BondEffect.DropLeg(number));
            return;
        }
        StreamLeg leg = new StreamLeg(number, drainAtMicros, nowMicros);
        legs.add(leg);
        legs.word(leg, receiving.tell());
        legs.ping(leg, nowMicros);
        retireDraining();
    }

    void refused(long nowMicros) {
        opening = Math.max(0, opening - 1);
        pause(nowMicros);
    }

    /** So that legs that break at once are not built without end. */
    private void pause(long nowMicros) {
        openAtMicros = nowMicros + pauseMicros;
        pauseMicros = Math.min(2 * pauseMicros, LONGEST_PAUSE_MICROS);
    }

    void down(@Nullable StreamLeg leg, long nowMicros) {
        if (leg == null) {
            return;
        }
        gone(leg, nowMicros);
        sending.lost(leg.number);
        tally.legLost();
        if (nowMicros - leg.upAtMicros >= STEADY_MICROS) {
            pauseMicros = FIRST_PAUSE_MICROS;
        } else {
            pause(nowMicros);
        }
    }

    private void gone(StreamLeg leg, long nowMicros) {
        legs.remove(leg);
        legsGoneAtMicros = nowMicros;
        // The last word on it may be lost.
        receiving.tellAgain();
    }

    void ended(@Nullable StreamLeg leg, long nowMicros) {
        if (leg == null) {
            return;
        }
        leg.ended = true;
        legs.retire(leg);
        gone(leg, nowMicros);
        sending.orphan(leg.number, nowMicros);
    }

    /** The opener closes a leg when its successor is there; the other end answers by closing it too. */
    private void retireDraining() {
        if (opener && legs.fresh() >= limits.legs()) {
            for (StreamLeg leg : legs.all()) {
                if (leg.draining && !leg.retiring) {
                    legs.retire(leg);
                    tally.legReplaced();
                }
            }
        }
    }

    void openLegs(long nowMicros) {
        if (opener && nowMicros >= openAtMicros) {
            for (int missing = limits.legs() - legs.fresh() - opening;
                    missing > 0 && legs.size() + opening < StreamLimits.MAX_LEGS;
                    missing--) {
                opening++;
                effects.add(new BondEffect.OpenLeg());
            }
        }
    }

    void drain(StreamLeg leg) {
        if (!leg.draining) {
            leg.draining = true;
            if (!opener && !leg.retiring) {
                legs.word(leg, new BondMessage.Drain());
            }
            retireDraining();
        }
    }

    void pong(StreamLeg leg, long token, long nowMicros) {
        leg.pong(token, nowMicros);
        if (nowMicros - leg.upAtMicros >= CALM_MICROS) {
            silences = 0;
        }
    }

    void tick(long nowMicros) {
        if (opener && limits.legs() == 1 && opening == 0) {
            trials.tick(nowMicros).ifPresent(trial -> {
                opening++;
                effects.add(trial);
            });
        }
        for (StreamLeg leg : List.copyOf(legs.all())) {
            if (leg.isSilent(silences, limits.legSilenceMillis() * 1_000L, nowMicros)) {
                silences = Math.min(silences + 1, MOST_DOUBLINGS);
                effects.add(new BondEffect.DropLeg(leg.number));
                down(leg, nowMicros);
            } else if (!leg.retiring) {
                legs.ping(leg, nowMicros);
                if (nowMicros >= leg.drainAtMicros) {
                    drain(leg);
                }
            }
        }
    }

    /** Whether the stream has been without a leg for as long as it may. */
    boolean hasFailed(boolean hasHeard, long nowMicros) {
        // A leg that this end has dropped for its silence may only have been slow.
        long reviveMillis = opener || hasHeard || silences > 0
                ? limits.reviveMillis()
                : Math.min(limits.reviveMillis(), UNCONFIRMED_REVIVE_MILLIS);
        return legs.isEmpty() && nowMicros - legsGoneAtMicros >= reviveMillis * 1_000L;
    }
}
