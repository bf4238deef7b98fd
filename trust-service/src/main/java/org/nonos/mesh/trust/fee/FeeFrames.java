package org.nonos.mesh.trust.fee;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** What linked peers send about fees: admitted, decoded, and handed to its part. */
record FeeFrames(
        FeeSettings settings,
        Cheques cheques,
        HashLocks locks,
        ClearingSearch search,
        Clearing clearing,
        Bills settlement) {

    private static final int MALFORMED_WEIGHT = 10;

    /** Too many are dropped without blame, since an honest peer passes on the searches of others. */
    void arrived(NodeId self, FeeLink link, FeeInput.FrameIn frame, FeeStep step) {
        if (!link.frames.take(step.steadyMillis)) {
            step.refused("rate-limited");
            return;
        }
        switch (FeeMessage.decode(frame.message(), frame.payload())) {
            case Decoded.Ok<FeeMessage>(FeeMessage.Terms terms) -> terms(link, terms, step);
            case Decoded.Ok<FeeMessage>(FeeMessage message) when link.takesPart() -> take(self, link, message, step);
            case Decoded.Ok<FeeMessage> _ -> step.refused("no-terms");
            case Decoded.Refused<FeeMessage>(String code, String _) -> {
                step.refused(code);
                if (!code.equals("unknown-message")) {
                    step.add(new FeeEffect.Penalise(link.peer, "trust-malformed", MALFORMED_WEIGHT));
                }
            }
        }
    }

    /** Terms that ask for an answer come from a peer whose trust layer has started, over a new link or an old one. */
    private void terms(FeeLink link, FeeMessage.Terms terms, FeeStep step) {
        boolean fresh = !link.takesPart() || terms.first();
        link.terms = terms;
        step.touched.add(link.peer);
        if (fresh) {
            link.chequed = Sums.NONE;
            if (terms.first()) {
                step.send(link.peer, link.ownTerms(settings, false));
            }
            cheques.begin(link, step);
            locks.resume(link.peer, step);
            settlement.resume(link.peer, step);
        }
    }

    private void take(NodeId self, FeeLink link, FeeMessage message, FeeStep step) {
        NodeId peer = link.peer;
        switch (message) {
            case FeeMessage.Terms _ -> throw new IllegalStateException("terms are taken elsewhere");
            case FeeMessage.ShownCheque(Cheque cheque) -> cheques.arrived(self, link, cheque, step);
            case FeeMessage.Clear wish -> {
                if (settings.clears() && link.searches.take(step.steadyMillis)) {
                    search.clear(link, wish, step);
                }
            }
            case FeeMessage.Seek seek -> {
                if (settings.clears() && !clearing.isOwn(seek.hash())) {
                    search.sought(link, seek, step);
                }
            }
            case FeeMessage.Found(Bytes32 hash) when clearing.isOwn(hash) -> clearing.found(link, hash, step);
            case FeeMessage.Found(Bytes32 hash) -> search.found(peer, hash, step);
            case FeeMessage.Lock lock when locks.has(lock.hash()) -> locks.locked(peer, lock, step);
            case FeeMessage.Lock lock -> search.locked(link, lock, step);
            case FeeMessage.Cancel(Bytes32 hash) -> locks.cancelled(peer, hash, step);
            case FeeMessage.Unlock(Bytes32 preimage) -> locks.unlock(peer, preimage, step);
            case FeeMessage.Unlocked(Bytes32 hash) -> locks.unlocked(peer, hash, step);
            case FeeMessage.Billed billed -> settlement.paying.billed(peer, billed, step);
            case FeeMessage.Payment payment -> settlement.billing.payment(peer, payment, step);
            case FeeMessage.Quittance quittance -> settlement.paying.acquitted(peer, quittance, step);
        }
    }
}
