package org.nonos.mesh.trust.ring;

import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.trust.RingStatement;

/**
 * How rings keep time and where they draw their lines.
 *
 * @param realm the realm's tag
 * @param cycles of the realm
 * @param trustedThousandths the score from which a node is trusted, 1 to 1,000
 * @param futureCycles by which a proposer's clock may run ahead of ours
 * @param tooManyKeys who knows so many takes it that no ring has room for all. Less than a full ring only where all nodes keep
 *     fewer records than that, as in a simulation
 */
public record RingSettings(long realm, ProofCycles cycles, int trustedThousandths, int futureCycles, int tooManyKeys) {

    /** Fewer trusted keys than these hide nobody well: the ring is then called cold. */
    public static final int MIN_TRUSTED_KEYS = 16;

    /** Nodes whose proof keys are kept: as many as discovery keeps records of, and more. */
    public static final int MAX_KEYS = 8_192;

    /** Rings for verification: more than two for each epoch that counts, as the sides of a partition make. */
    public static final int MAX_ACCEPTED = 64;

    /** Members of all those rings together: a full ring for each epoch, which one message to other layers holds. */
    public static final int MAX_ACCEPTED_MEMBERS = 24 * RingStatement.MAX_MEMBERS;

    /** With more nodes than these, too many would propose at the same moment if they did so promptly. */
    static final int PROMPT_NODES = 32;

    /** What takes the place of {@link #PROMPT_MILLIS} then. */
    static final long PATIENT_MILLIS = 120_000;

    /** With so many members a ring is too large to be sent to everybody for the sake of one newcomer. */
    static final int CROWDED_MEMBERS = 128;

    /** Proposals that wait for keys of their members. */
    public static final int MAX_WAITING = 16;

    /** Times that a proposer may replace its ring of an epoch by one that holds it and more. */
    public static final int MAX_GROWTHS = 8;

    /** Epochs before this one whose rings are still accepted: a receipt is pending for 1,440 cycles, which is 22.5 epochs. */
    public static final int PAST_EPOCHS = 23;

    /** Within which a node without any ring proposes one. */
    public static final long PROMPT_MILLIS = 5_000;

    /** Between two rings of a young mesh that grows. */
    public static final long GROWTH_MILLIS = 30_000;

    public RingSettings {
        if (trustedThousandths < 1 || trustedThousandths > RingStatement.MAX_THRESHOLD || futureCycles < 0) {
            throw new IllegalArgumentException("threshold " + trustedThousandths + ", future cycles " + futureCycles);
        }
    }

    public RingSettings(long realm, ProofCycles cycles, int trustedThousandths, int futureCycles) {
        this(realm, cycles, trustedThousandths, futureCycles, RingStatement.MAX_MEMBERS);
    }

    long epochAt(long nowMillis) {
        return Math.max(0, RingStatement.epochOf(cycles.cycleAt(nowMillis)));
    }

    long newestEpochAt(long nowMillis) {
        return Math.max(0, RingStatement.epochOf(cycles.cycleAt(nowMillis) + futureCycles));
    }

    boolean isCurrent(long epoch, long nowMillis) {
        return epoch >= epochAt(nowMillis) - PAST_EPOCHS && epoch <= newestEpochAt(nowMillis);
    }

    /** Until the epoch, or the newest one that is believed, is another. */
    long millisToNextEpoch(long nowMillis) {
        long believedFromMillis = epochStartMillis(newestEpochAt(nowMillis) + 1) - futureCycles * cycles.lengthMillis();
        return Math.min(epochStartMillis(epochAt(nowMillis) + 1), believedFromMillis) - nowMillis;
    }

    long epochStartMillis(long epoch) {
        return cycles.startMillis(epoch * RingStatement.CYCLES_PER_EPOCH);
    }

    /** The part of an epoch in which its ring is proposed. */
    long quarterMillis() {
        return RingStatement.CYCLES_PER_EPOCH / 4 * cycles.lengthMillis();
    }
}
