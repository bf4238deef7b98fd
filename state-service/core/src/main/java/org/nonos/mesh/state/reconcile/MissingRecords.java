package org.nonos.mesh.state.reconcile;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.intake.RecordIntake.Result;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/** Requests the records that a peer has and this node lacks, and stores them once they are verified. */
final class MissingRecords {

    private final NodeId peer;
    private final Catalogue catalogue;
    private final RecordIntake intake;
    private final ProofAllowance allowance;
    private final WantedRecords manifests;
    private final WantedRecords receipts;
    private final NewCapsules capsules;
    private final MissingRings rings = new MissingRings();
    private boolean ringAsked;
    private int learned;
    private int requested;

    MissingRecords(NodeId peer, Reconciliation.Parts parts) {
        this.peer = peer;
        this.catalogue = parts.catalogue();
        this.intake = parts.intake();
        this.allowance = parts.allowance();
        this.manifests = new WantedRecords(Tree.MANIFESTS, start -> isMissing(Tree.MANIFESTS, start), parts.sources());
        this.receipts = new WantedRecords(Tree.RECEIPTS, start -> isMissing(Tree.RECEIPTS, start), parts.sources());
        this.capsules = new NewCapsules(intake);
    }

    private boolean isMissing(Tree tree, long start) {
        return !catalogue.knows(tree, start) && !intake.hasDeclined(start);
    }

    WantedRecords wanted(Tree tree) {
        return tree == Tree.MANIFESTS ? manifests : receipts;
    }

    /** Counts the keys that have been found but not requested. */
    int backlog() {
        return manifests.backlog() + receipts.backlog();
    }

    boolean expectsCapsules() {
        return manifests.hasOpenRequests() || capsules.expectsCompanions();
    }

    boolean needsRings() {
        return !rings.isEmpty();
    }

    /**
     * Returns the next request, or null if there is none for now. Requests that complete what has come go first, which bounds what waits.
     *
     * @param searching whether the search may find more keys soon
     */
    @Nullable
    StreamMessage next(int request, boolean searching, long nowMillis) {
        boolean moreReceipts = searching || expectsCapsules() || backlog() > 0 || receipts.hasOpenRequests();
        if (needsRings() && (rings.isFull() || !moreReceipts)) {
            if (ringAsked || allowance.waitMillis(peer, nowMillis) > 0) {
                return null;
            }
            ringAsked = true;
            return rings.next(request);
        }
        StreamMessage next = capsules.next(request, searching || manifests.hasOpenRequests());
        if (next == null) {
            next = manifests.next(request, searching, nowMillis);
        }
        return next != null ? next : receipts.next(request, searching, nowMillis);
    }

    /** A later reconciliation finds these receipts again. */
    void leaveReceipts() {
        receipts.clear();
        if (!ringAsked) {
            rings.clear();
        }
    }

    /** Stores the records up to the first false one, and returns whether there was none. */
    boolean take(ReplyQueue.Verifying sent, StateInput.Verified verdicts, long nowMillis, Effects<StateEffect> out) {
        requested += manifests.answered(verdicts.request()) + receipts.answered(verdicts.request());
        if (!verdicts.manifests().stream().allMatch(manifest -> takeManifest(manifest, out))
                || !verdicts.holders().stream().allMatch(holder -> learn(intake.holder(holder, out)))) {
            allowance.fine(peer, sent.reply().receipts(), nowMillis);
            return false;
        }
        learned += capsules.answered(sent.reply().request(), out);
        List<byte[]> encoded = sent.reply().receipts();
        List<Result> results = intake.receipts(encoded, verdicts.receipts(), sent.resets(), this::needsRing, out);
        return settle(encoded, results, nowMillis);
    }

    private boolean takeManifest(Decoded<Manifest> decoded, Effects<StateEffect> out) {
        Result result = intake.manifest(decoded, out);
        decoded.asOptional().ifPresent(manifest -> capsules.add(manifest, result));
        return learn(result);
    }

    /** Fines the peer for a false receipt, and otherwise refunds the new ones. */
    private boolean settle(List<byte[]> encoded, List<Result> results, long nowMillis) {
        results.forEach(this::learn);
        if (results.size() < encoded.size() || results.contains(Result.FALSE)) {
            allowance.fine(peer, encoded, nowMillis);
            return false;
        }
        List<byte[]> useful = IntStream.range(0, results.size())
                .filter(i -> results.get(i) == Result.NEW)
                .mapToObj(encoded::get)
                .toList();
        allowance.refund(peer, useful, nowMillis);
        return true;
    }

    private void needsRing(ReceiptFacts receipt) {
        catalogue.rings().rootIn(receipt).ifPresent(root -> rings.add(root, receipt));
    }

    /** The reply to a request for a ring; false when no honest peer gives it. */
    boolean takeRing(StreamMessage reply, long nowMillis, Effects<StateEffect> out) {
        ringAsked = false;
        return (reply instanceof StreamMessage.RingPart || reply instanceof StreamMessage.Refused)
                && rings.take(reply)
                        .map(ring -> verifyWith(ring, nowMillis, out))
                        .orElse(true);
    }

    private boolean verifyWith(MissingRings.Fetched ring, long nowMillis, Effects<StateEffect> out) {
        allowance.chargeRing(peer, ring.members(), nowMillis);
        allowance.charge(peer, ring.receipts(), nowMillis);
        List<Result> results = intake.receiptsWithRing(ring.receipts(), ring.members(), out);
        boolean honest = settle(ring.receipts(), results, nowMillis);
        if (honest && results.contains(Result.NEW)) {
            ring.postponed().forEach(intake.declined()::forget);
        }
        return honest;
    }

    /** Counts what is new; false if no honest peer would have sent it. */
    private boolean learn(Result result) {
        if (result == Result.NEW) {
            learned++;
        }
        return result != Result.FALSE;
    }

    int learned() {
        return learned;
    }

    /** Counts the manifests and receipts whose requests have been answered, with or without them. */
    int requested() {
        return requested;
    }
}
