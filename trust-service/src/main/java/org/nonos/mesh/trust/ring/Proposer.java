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
    private final RandomGenerator random;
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
        this.random = random;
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
        Cause cause = keys.of(self) == null
                ? Cause.NONE
                : cause(self, epoch, Math.min(keys.size(), RingStatement.MAX_MEMBERS));
        long earliestMillis = cause == Cause.GROWTH ? lastGrownMillis + RingSettings.GROWTH_MILLIS : now.steadyMillis();
        // A newcomer that has heard of a large mesh waits for discovery, rather than make a ring of its first peers.
        boolean learning = largestHeard > Math.max(RingSettings.PROMPT_NODES, keys.size());
        heldBackUntilMillis = firstLinkMillis + (learning ? RingSettings.PATIENT_MILLIS : LISTEN_MILLIS);
        if (!timer.isDue(cause, keys.size() > RingSettings.PROMPT_NODES, earliestMillis, now)
                || now.steadyMillis() < heldBackUntilMillis) {
            return Optional.empty();
        }
        timer.proposed();
        Eligible eligible = Eligible.by(keys, views, self, random);
        return cause(self, epoch, eligible.members().size()) != Cause.NONE
                        && accepted.mayPropose(self, epoch, eligible.members())
                ? Optional.of(statement(self, eligible, now.wallMillis()))
                : Optional.empty();
    }

    /** @param members how many a new ring would have */
    private Cause cause(NodeId self, long epoch, int members) {
        if (members < RingStatement.MIN_MEMBERS) {
            return Cause.NONE;
        }
        if (members >= settings.tooManyKeys()) {
            return isOwedAPlace(self, epoch) ? Cause.PROMPT : amongTooMany(epoch);
        }
        AcceptedRing chosen = choice.chosen().filter(choice::isBacked).orElse(null);
        if (chosen == null || chosen.epoch() < epoch - 1) {
            return waitsForOthers(epoch) ? Cause.NONE : Cause.PROMPT;
        }
        leftOutSinceEpoch = Long.MAX_VALUE;
        if (isServed(epoch, members)) {
            return Cause.NONE;
        }
        if (chosen.epoch() < epoch) {
            // After a start it takes hours to hear of everybody, and those who were left out would propose again.
            boolean knowsFewer = chosen.size() >= RingSettings.CROWDED_MEMBERS && 8 * members < 7 * chosen.size();
            return knowsFewer ? Cause.NONE : Cause.EPOCH;
        }
        // In a small mesh each new node counts, in a larger one a quarter more.
        int crowd = choice.crowd(chosen);
        boolean grown = crowd < RingSettings.MIN_TRUSTED_KEYS ? members > crowd : members * 4 >= crowd * 5;
        return grown ? Cause.GROWTH : Cause.NONE;
    }

    /**
     * Whether this epoch has a crowded ring with most nodes, this one or not. No two nodes of a large mesh know quite the same, so each
     * further ring would leave out others, who would propose the next.
     */
    private boolean isServed(long epoch, int members) {
        return accepted.all().stream()
                .anyMatch(ring -> ring.epoch() == epoch
                        && ring.size() >= RingSettings.CROWDED_MEMBERS
                        && 2 * choice.crowd(ring) > members
                        && choice.isBacked(ring));
    }

    /** Whether rings keep leaving out this verified node, although one has ample room for all verified nodes. */
    private boolean isOwedAPlace(NodeId self, long epoch) {
        boolean leftOut = keys.verified().contains(self)
                && 2 * keys.verified().networks().size() <= settings.tooManyKeys()
                && choice.chosen()
                        .filter(ring -> ring.epoch() >= epoch - 1 && choice.spansNetworks(ring))
                        .isEmpty();
        leftOutSinceEpoch = leftOut ? Math.min(leftOutSinceEpoch, epoch) : Long.MAX_VALUE;
        return epoch - 2 >= leftOutSinceEpoch;
    }

    /** No ring has room for all, so one an epoch does, whomever it leaves out. */
    private Cause amongTooMany(long epoch) {
        int leastMembers = Math.min(RingSettings.CROWDED_MEMBERS, settings.tooManyKeys() / 2);
        long newest = accepted.all().stream()
                .filter(ring -> ring.size() >= leastMembers && ring.epoch() <= epoch + 1 && choice.spansNetworks(ring))
                .mapToLong(AcceptedRing::epoch)
                .max()
                .orElse(Long.MIN_VALUE);
        return newest >= epoch ? Cause.NONE : newest == epoch - 1 ? Cause.EPOCH : Cause.PROMPT;
    }

    /**
     * A node that a crowded ring leaves out waits for the next epoch's. If that leaves it out too, it may be meant to, and
     * proposes its own.
     */
    private boolean waitsForOthers(long epoch) {
        leftOutSinceEpoch = Math.min(leftOutSinceEpoch, epoch);
        return epoch < leftOutSinceEpoch + 2
                && accepted.all().stream()
                        .anyMatch(ring -> ring.epoch() >= epoch - 1
                                && ring.size() >= RingSettings.CROWDED_MEMBERS
                                && choice.crowd(ring) > RingSettings.PROMPT_NODES
                                && choice.isBacked(ring));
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
