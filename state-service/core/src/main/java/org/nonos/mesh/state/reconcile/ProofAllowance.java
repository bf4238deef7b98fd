package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.proof.budget.VerificationCost;
import org.nonos.mesh.proof.budget.WorkBudget;
import org.nonos.mesh.proof.export.RingMembers;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.api.Limits;

/**
 * Limits how much verification each peer's receipts may cause in reconciliation. A reply is verified when its peer owes nothing, so a peer
 * wastes at most its burst, its rate over the time, and one reply. Receipts that prove valid and new are mostly refunded. An account
 * outlives links and reconciliations, and that of the peer least recently asked is forgotten.
 */
final class ProofAllowance {

    private static final int MAX_PEERS = 1_024;

    /** How many times their cost receipts are charged of which one was false; as an invalid proof weighs in trust. */
    private static final int FAILURE_FACTOR = 8;

    /** Valid and new receipts cost their units divided by this, so that a newcomer is limited by its processor. */
    static final int USEFUL_DISCOUNT = 16;

    /** These are eight proofs from a ring of 64. A false proof doubles the time that its batch takes. */
    private static final int BATCH_UNITS = 40;

    private final WorkBudget budget = new WorkBudget(MAX_PEERS);
    private final WorkBudget.Rate rate;

    ProofAllowance(Limits limits) {
        this.rate = new WorkBudget.Rate(limits.proofUnitsPerSecond(), limits.proofBurstUnits());
    }

    /** In order, in batches that are worth verifying together, each of at most 40 units or one receipt. */
    static List<List<byte[]>> batches(List<byte[]> receipts) {
        List<List<byte[]>> batches = new ArrayList<>();
        int units = 0;
        for (byte[] receipt : receipts) {
            int more = VerificationCost.ofReceipt(receipt);
            if (batches.isEmpty() || units + more > BATCH_UNITS) {
                batches.add(new ArrayList<>());
                units = 0;
            }
            batches.getLast().add(receipt);
            units += more;
        }
        return batches;
    }

    /** Returns how long to wait before more of the peer's receipts are verified. */
    long waitMillis(NodeId peer, long nowMillis) {
        return budget.waitMillis(peer, VerificationCost.LEAST_UNITS, rate, nowMillis);
    }

    void charge(NodeId peer, List<byte[]> receipts, long nowMillis) {
        budget.charge(peer, units(receipts), rate, nowMillis);
    }

    /** These receipts have been charged, and were valid and new. */
    void refund(NodeId peer, List<byte[]> receipts, long nowMillis) {
        budget.charge(peer, -units(receipts) * (USEFUL_DISCOUNT - 1) / USEFUL_DISCOUNT, rate, nowMillis);
    }

    /** A unit for each member: its signature, its point and its share of the tree. */
    void chargeRing(NodeId peer, byte[] members, long nowMillis) {
        budget.charge(peer, members.length / RingMembers.MEMBER_BYTES, rate, nowMillis);
    }

    /** One of the receipts was false: the rest of the multiple. */
    void fine(NodeId peer, List<byte[]> receipts, long nowMillis) {
        budget.charge(peer, units(receipts) * (FAILURE_FACTOR - 1), rate, nowMillis);
    }

    private static long units(List<byte[]> receipts) {
        return receipts.stream().mapToLong(VerificationCost::ofReceipt).sum();
    }
}
