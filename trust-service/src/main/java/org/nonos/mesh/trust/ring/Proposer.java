package org.nonos.mesh.trust.ring;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.trust.ring.ProposalTimer.Cause;

/** Decides whether this node proposes a ring now, and which. */
final class Proposer {

    /** After the first link: time for the peer to tell the rings that there are. */
    private static final long LISTEN_MILLIS = 3_000;

    private final RingSettings settings;
    private final ProofKeys keys;
    private final AcceptedRings accepted;
    private final Views views;
    private final ProposalTimer timer;
    private final RingChoice choice;
    private long firstLinkMillis = Long.MIN_VALUE;
    private long heldBackUntilMillis = Long.MIN_VALUE;
    private long lastGrownMillis = Long.MIN_VALUE / 2;
    private int largestHeard;
    private long leftOutSinceEpoch = Long.MAX_VALUE;

    Proposer(
            RingSettings settings,
            ProofKeys keys,
            AcceptedRings accepted,
            RingChoice choice,
            Views views,
            RandomGenerator random) {
        this.settings = settings;
        this.keys = keys;
        this.accepted = accepted;
        this.views = views;
        this.choice = choice;
        this.timer = new ProposalTimer(settings, random);
    }

    void linked(long steadyMillis) {
        if (firstLinkMillis == Long.MIN_VALUE) {
            firstLinkMillis = steadyMillis;
        }
    }

    void heard(RingStatement proposal) {
        largestHeard = Math.max(largestHeard, proposal.members().size());
    }

    /** The chosen ring has become larger. */
    void grown(long steadyMillis) {
        lastGrownMillis = steadyMillis;
    }

    /** When to ask {@link #due} again though nothing has changed, by the steady clock. */
    long nextMillis() {
        return Math.max(timer.nextMillis(), heldBackUntilMillis);
    }

    /** A ring to sign now. */
    Optional<RingStatement> due(NodeId self, Clocks now) {
        long epoch = settings.epochAt(now.wallMillis());
        Cause cause =
                keys.of(self) == null ? Cause.NONE : cause(epoch, Math.min(keys.size(), RingStatement.MAX_MEMBERS));
        long earliestMillis = cause == Cause.GROWTH ? lastGrownMillis + RingSettings.GROWTH_MILLIS : now.steadyMillis();
        // A newcomer that has heard of a large mesh waits for discovery, rather than make a ring of its first peers.
        boolean learning = largestHeard > Math.max(RingSettings.PROMPT_NODES, keys.size());
        heldBackUntilMillis = firstLinkMillis + (learning ? RingSettings.PATIENT_MILLIS : LISTEN_MILLIS);
        if (!timer.isDue(cause, keys.size() > RingSettings.PROMPT_NODES, earliestMillis, now)
                || now.steadyMillis() < heldBackUntilMillis) {
            return Optional.empty();
        }
        timer.proposed();
        Eligible eligible = Eligible.by(keys, views, self);
        return cause(epoch, eligible.members().size()) != Cause.NONE
                        && accepted.mayPropose(self, epoch, eligible.members())
                ? Optional.of(statement(self, eligible, now.wallMillis()))
                : Optional.empty();
    }

    /** @param members how many a new ring would have */
    private Cause cause(long epoch, int members) {
        if (members < RingStatement.MIN_MEMBERS) {
            return Cause.NONE;
        }
        AcceptedRing chosen = choice.chosen().filter(choice::isBacked).orElse(null);
        if (chosen == null || chosen.epoch() < epoch - 1) {
            return waitsForOthers(epoch, members) ? Cause.NONE : Cause.PROMPT;
        }
        leftOutSinceEpoch = Long.MAX_VALUE;
        if (chosen.epoch() < epoch) {
            return Cause.EPOCH;
        }
        // In a small mesh each new node counts, in a larger one a quarter more.
        int crowd = choice.crowd(chosen);
        boolean grown = crowd < RingSettings.MIN_TRUSTED_KEYS ? members > crowd : members * 4 >= crowd * 5;
        return grown ? Cause.GROWTH : Cause.NONE;
    }

    /**
     * A node that a crowded ring leaves out waits for the next epoch's. If that leaves it out too, it may be meant to, and
     * proposes its own; unless no ring has room for all.
     */
    private boolean waitsForOthers(long epoch, int members) {
        leftOutSinceEpoch = Math.min(leftOutSinceEpoch, epoch);
        boolean tooMany = members >= RingStatement.MAX_MEMBERS;
        return (epoch < leftOutSinceEpoch + 2 || tooMany)
                && accepted.all().stream()
                        .anyMatch(ring -> ring.epoch() >= epoch - 1
                                && ring.size() >= RingSettings.CROWDED_MEMBERS
                                && choice.crowd(ring) > RingSettings.PROMPT_NODES
                                && (tooMany || choice.isBacked(ring)));
    }

    private RingStatement statement(NodeId self, Eligible eligible, long nowMillis) {
        return new RingStatement(
                self,
                settings.realm(),
                settings.epochAt(nowMillis),
                views.evidenceRoot(),
                eligible.allTrusted() ? settings.trustedThousandths() : 0,
                eligible.root(keys, settings.realm()),
                eligible.members());
    }
}
