package org.nonos.mesh.trust.ring;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Clocks;

/** When this node proposes a ring: a moment drawn at random for each cause, so that one node's ring spares the others theirs. */
final class ProposalTimer {

    /** Why a ring is wanted. */
    enum Cause {
        /** There is none for this epoch or the one before. */
        PROMPT,
        /** A young mesh has grown beyond its ring. */
        GROWTH,
        /** A new epoch has no ring yet. */
        EPOCH,
        NONE
    }

    private record Drawn(Cause cause, long epoch, boolean patient, long dueMillis) {}

    private final RingSettings settings;
    private final RandomGenerator random;
    private @Nullable Drawn drawn;

    ProposalTimer(RingSettings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    /**
     * True once the drawn moment has come; a new cause or a new epoch draws anew.
     *
     * @param patient whether the mesh is large
     * @param earliestMillis not before this, by the steady clock
     */
    boolean isDue(Cause cause, boolean patient, long earliestMillis, Clocks now) {
        long epoch = settings.epochAt(now.wallMillis());
        Drawn before = drawn;
        if (cause == Cause.NONE) {
            drawn = null;
            return false;
        }
        if (before == null || before.cause() != cause || before.epoch() != epoch || before.patient() != patient) {
            long dueMillis = now.steadyMillis() + delayMillis(cause, epoch, patient, now.wallMillis());
            before = new Drawn(cause, epoch, patient, Math.max(earliestMillis, dueMillis));
            drawn = before;
        }
        return now.steadyMillis() >= before.dueMillis();
    }

    /** The moment has been used. */
    void proposed() {
        drawn = null;
    }

    /** By the steady clock. */
    long nextMillis() {
        return drawn == null ? Long.MAX_VALUE : drawn.dueMillis();
    }

    private long delayMillis(Cause cause, long epoch, boolean patient, long nowMillis) {
        long spanMillis =
                patient ? Math.min(RingSettings.PATIENT_MILLIS, settings.quarterMillis()) : RingSettings.PROMPT_MILLIS;
        if (cause == Cause.EPOCH) {
            // Late in an epoch there is no hurry, but no full quarter to wait either.
            spanMillis = Math.max(spanMillis, settings.epochStartMillis(epoch) + settings.quarterMillis() - nowMillis);
        }
        // The fourth root makes early moments rare: the first of many nodes is heard long before the second is due.
        return patient ? (long) (spanMillis * Math.sqrt(Math.sqrt(random.nextDouble()))) : random.nextLong(spanMillis);
    }
}
