package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.core.ConditionFactory;
import org.nonos.mesh.admin.fee.AccountJson;
import org.nonos.mesh.admin.fee.BillJson;
import org.nonos.mesh.admin.fee.FeeApi;
import org.nonos.mesh.admin.fee.FeesJson;

/** What nodes show of their accounts. */
final class FeeBooks {

    /** For cells that were under way when a circuit or a node ended. */
    static final long MAX_LOST_UNITS = 64;

    private FeeBooks() {}

    /** Until the node's claims have fallen below its net earnings by its paid bills, each counted once, and by no others. */
    static void awaitPaidBillsTakenOff(TestNode creditor) {
        soon("paid bills taken off the debt").untilAsserted(() -> {
            FeesJson fees = fees(creditor);
            long paid = fees.bills().stream()
                    .filter(bill -> bill.state().equals("paid"))
                    .mapToLong(BillJson::units)
                    .sum();
            long earned = fees.total().relaying()
                    + fees.total().seeding()
                    - fees.total().spentOnCircuits();
            long claims = balance(fees)
                    + fees.accounts().stream().mapToLong(AccountJson::uncovered).sum();
            assertThat(earned - claims).as("%s", fees).isCloseTo(paid, within(MAX_LOST_UNITS));
        });
    }

    /** Until every debt has its cheque, so that the balances of all nodes add up to zero. */
    static void awaitAddingUp(TestMesh mesh) {
        soon("balances that add up").untilAsserted(() -> {
            List<FeesJson> all = mesh.nodes().stream().map(FeeBooks::fees).toList();
            assertThat(all.stream().mapToLong(FeeBooks::balance).sum())
                    .as("the sum of the balances in %s", all)
                    .isZero();
        });
    }

    /**
     * Waits until the accounts contain every cell that was sent, and every debt has its cheque. The forwarding plane reports the
     * last cells of a fetch a moment later. The balances add up in that moment too, but a node that is killed then forgets those cells.
     */
    static void awaitAllCellsBooked(TestMesh mesh) {
        AtomicLong lastSpent = new AtomicLong(-1);
        soon("no more cells to book").during(Duration.ofSeconds(3)).until(() -> {
            long spent = mesh.nodes().stream().mapToLong(FeeBooks::spent).sum();
            return lastSpent.getAndSet(spent) == spent;
        });
        awaitAddingUp(mesh);
    }

    /** Without proofs, for which some cheques are always under way. */
    private static long balance(FeesJson fees) {
        return fees.balance() + fees.total().spentOnProofs() - fees.total().proofs();
    }

    static long spent(TestNode node) {
        return fees(node).total().spentOnCircuits();
    }

    static AccountJson account(TestNode at, String peer) {
        return fees(at).accounts().stream()
                .filter(it -> it.peer().equals(peer))
                .findFirst()
                .orElse(new AccountJson(peer, 0, 0, 0, 0, 0, false));
    }

    static BillJson bill(TestNode at, String id) {
        return fees(at).bills().stream()
                .filter(it -> it.billId().equals(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError("node " + at.number() + " has no bill " + id));
    }

    static FeesJson fees(TestNode node) {
        return node.client().send(FeeApi.statement());
    }

    static ConditionFactory soon(String what) {
        return await(what).atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(200));
    }
}
