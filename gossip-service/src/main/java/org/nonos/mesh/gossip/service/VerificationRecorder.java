package org.nonos.mesh.gossip.service;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.nonos.mesh.gossip.GossipEffect;
import org.nonos.mesh.gossip.ItemVerdict;
import org.nonos.mesh.gossip.ItemVerifiers;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Decoded;

/** Writes down how each batch of proofs was verified: for metrics, and for people who ask about one receipt. */
final class VerificationRecorder implements VerifierPool.Listener {

    private final VerificationLog log;
    private final VerificationMetrics metrics;
    private final LongSupplier clock;

    VerificationRecorder(VerificationLog log, VerificationMetrics metrics, LongSupplier clock) {
        this.log = log;
        this.metrics = metrics;
        this.clock = clock;
    }

    @Override
    public void verified(List<GossipEffect.Verify.Task> tasks, List<ItemVerdict> verdicts, long nanos) {
        // The signed records of this node's own capsule share the batch of its receipt.
        int[] proofs = IntStream.range(0, tasks.size())
                .filter(i -> ItemVerifiers.costUnits(tasks.get(i).item()) > 0)
                .toArray();
        metrics.batch(proofs.length);
        for (int i : proofs) {
            one(tasks.get(i), verdicts.get(i), nanos, proofs.length);
        }
    }

    private void one(GossipEffect.Verify.Task task, ItemVerdict verdict, long nanos, int batchItems) {
        if (task.item().kind() == GossipKind.ATTACHED_PROOF) {
            metrics.verified(ProvedReceipt.SYSTEM.text(), verdict, nanos / batchItems);
            return;
        }
        switch (Receipt.decode(task.item().payload())) {
            case Decoded.Refused<Receipt> _ -> metrics.verified(VerificationMetrics.OTHER, verdict, nanos / batchItems);
            case Decoded.Ok<Receipt>(Receipt receipt) -> {
                String system = receipt.system().text();
                metrics.verified(system, verdict, nanos / batchItems);
                log.add(new VerificationFact(
                        receipt.id(),
                        system,
                        task.standing(),
                        word(verdict),
                        clock.getAsLong(),
                        nanos / 1_000,
                        batchItems));
            }
        }
    }

    private static String word(ItemVerdict verdict) {
        return switch (verdict) {
            case ItemVerdict.Valid _ -> VerificationFact.VALID;
            case ItemVerdict.Invalid(String reason) -> reason;
            case ItemVerdict.Undecided(String reason) -> reason;
        };
    }
}
