package org.nonos.mesh.state.offer;

import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Reply.Why;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Gossip;
import org.nonos.mesh.state.api.StateEffect.IssuePublished;
import org.nonos.mesh.state.catalogue.ReceiptTable;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.intake.RecordIntake.Result;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.state.time.AnchorChain;

/**
 * Receipts that this node makes, by itself or at the operator's wish, and those that the operator brings. What is taken is
 * stored and goes out to all.
 */
public final class OwnReceipts {

    /** Five a second at most: gossip takes as many of one origin that nobody knows yet. */
    private static final int ATTESTATIONS_PER_TICK = 1;

    private final ReceiptTable receipts;
    private final AnchorChain cycles;
    private final RecordIntake intake;
    private final ReceiptChecker checker;
    private final Handovers handovers;
    private final ReceiptOutbox outbox;

    private final Outstanding attesting = new Outstanding();

    public OwnReceipts(
            ReceiptTable receipts,
            AnchorChain cycles,
            RecordIntake intake,
            ReceiptChecker checker,
            Handovers handovers,
            ReceiptOutbox outbox) {
        this.outbox = outbox;
        this.handovers = handovers;
        this.receipts = receipts;
        this.cycles = cycles;
        this.intake = intake;
        this.checker = checker;
    }

    /**
     * What this node published under a receipt of a ring, or lost its receipt of, gets one under its name. Rings are
     * forgotten, and each node has its own opinion of them.
     */
    public void tick(long nowMillis, Effects<StateEffect> out) {
        outbox.tick(cycles.believed(), nowMillis, out);
        if (isIdle()) {
            return;
        }
        receipts.unattested(attesting.all(), ATTESTATIONS_PER_TICK).forEach(capsuleId -> {
            attesting.add(capsuleId);
            out.add(new IssuePublished(
                    capsuleId, cycles.current(), cycles.last().anchor()));
        });
        attesting.tick(nowMillis);
    }

    public boolean isIdle() {
        return !receipts.hasUnattested() && attesting.isIdle();
    }

    /** One that the core has asked for. */
    public void issued(ReceiptFacts receipt, Effects<StateEffect> out) {
        if (take(receipt, out) == Result.NEW) {
            spread(receipt, out);
        }
    }

    /** One that the operator has just had made. */
    public Reply<ReceiptFacts> attest(ReceiptFacts receipt, Effects<StateEffect> out) {
        return outcome(take(receipt, out), receipt, out);
    }

    /** An anonymous one is never {@code NEW}: this node must not spread it. */
    private Result take(ReceiptFacts receipt, Effects<StateEffect> out) {
        if (receipt.prover().isPresent()) {
            return intake.ownReceipt(receipt, out);
        }
        return outbox.add(receipt, out) ? Result.KNOWN : Result.LEFT;
    }

    /** Bytes of unknown origin: verified in full, as if a peer had sent them; nobody is blamed for false ones. */
    public Reply<ReceiptFacts> bring(byte[] encoded, Effects<StateEffect> out) {
        long currentCycle = cycles.current();
        return switch (checker.check(encoded, currentCycle)) {
            case ReceiptChecker.Checked.Bad(String code, boolean _) ->
                Reply.refused(Why.INVALID_RECEIPT, "The receipt is refused: " + code + ".");
            case ReceiptChecker.Checked.Good(ReceiptFacts receipt) ->
                receipt.expiresCycle() < currentCycle
                        ? Reply.refused(Why.INVALID_RECEIPT, "The receipt is refused: expired.")
                        : outcome(
                                outbox.get(receipt.id()).isPresent() ? Result.KNOWN : intake.receipt(receipt, out),
                                receipt,
                                out);
        };
    }

    private void spread(ReceiptFacts receipt, Effects<StateEffect> out) {
        out.add(new Gossip(GossipKind.RECEIPT, receipt.encoded()));
        handovers.receipt(receipt);
    }

    private Reply<ReceiptFacts> outcome(Result result, ReceiptFacts receipt, Effects<StateEffect> out) {
        return switch (result) {
            case NEW -> {
                spread(receipt, out);
                yield Reply.given(receipt);
            }
            case KNOWN -> Reply.given(receipt);
            case UNOFFERED, LEFT, FALSE ->
                Reply.refused(
                        Why.TOO_MANY,
                        "The receipt is valid, but it cannot be stored: its slot is taken by another statement,"
                                + " or this node's table of receipts is full.");
        };
    }
}
