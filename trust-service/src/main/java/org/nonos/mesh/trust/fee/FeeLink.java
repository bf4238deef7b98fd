package org.nonos.mesh.trust.fee;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.identity.NodeId;

/** What this node keeps about fees for as long as a link stands. Times are of the steady clock. */
final class FeeLink {

    static final long NEVER = Long.MAX_VALUE;

    final NodeId peer;
    final TokenBucket frames;

    /** Each costs a verification. */
    final TokenBucket cheques;

    /** Each may cost sixteen frames. */
    final TokenBucket searches;

    /** The peer's; null until it has sent some, and for good where it knows no fees or wants none. */
    FeeMessage.@Nullable Terms terms;

    double score;

    /** As the peer was told; below 0 before that. */
    long creditGiven = -1;

    long mark;
    CreditLimit limit;

    /** The own sums in the last cheque over this link. */
    Sums chequed = Sums.NONE;

    long chequedAtMillis = Long.MIN_VALUE / 2;
    long chequeAtMillis = NEVER;
    boolean signing;

    long proofCycle;
    int proofsInCycle;

    long clearAtMillis = NEVER;
    int failedRings;
    long billAtMillis = NEVER;

    FeeLink(NodeId peer, long nowMillis) {
        this.peer = peer;
        this.frames = new TokenBucket(32, 256, nowMillis);
        this.cheques = new TokenBucket(8, 16, nowMillis);
        this.searches = new TokenBucket(1, 16, nowMillis);
        this.limit = new CreditLimit(peer, 0, 0, 0);
    }

    boolean takesPart() {
        return terms != null;
    }

    /** Whether something is to be done at a later time. */
    boolean waits() {
        return chequeAtMillis != NEVER || clearAtMillis != NEVER || billAtMillis != NEVER;
    }

    FeeMessage.Terms ownTerms(FeeSettings settings, boolean first) {
        List<Price> prices = settings.settlement().map(FeeSettings.Settlement::price).stream()
                .toList();
        return new FeeMessage.Terms(first, Math.max(0, creditGiven), prices);
    }

    long creditGot() {
        return terms == null ? 0 : Math.min(terms.credit(), Credit.MOST_UNITS);
    }
}
