package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.nonos.mesh.ctl.demo.DemoNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** What nodes show of their accounts. */
final class FeeBooks {

    /** For cells that were under way when a circuit or a node ended. */
    static final long MAX_LOST_UNITS = 64;

    private FeeBooks() {}

    /** Until the node's claims have fallen below its net earnings by its paid bills, each counted once, and by no others. */
    static void awaitPaidBillsTakenOff(DemoNode creditor) {
        soon("paid bills taken off the debt").untilAsserted(() -> {
            JsonNode fees = fees(creditor);
            long paid = fees.path("bills")
                    .valueStream()
                    .filter(bill -> bill.path("state").asString("").equals("paid"))
                    .mapToLong(bill -> bill.path("units").asLong(0))
                    .sum();
            long earned = total(fees, "relaying") + total(fees, "seeding") - total(fees, "spentOnCircuits");
            long claims = balance(fees)
                    + fees.path("accounts")
                            .valueStream()
                            .mapToLong(FeeBooks::uncovered)
                            .sum();
            assertThat(earned - claims).as("%s", fees).isCloseTo(paid, within(MAX_LOST_UNITS));
        });
    }

    /** Until every debt has its cheque, so that the balances of all nodes add up to zero. */
    static void awaitAddingUp(TestMesh mesh) {
        soon("balances that add up").untilAsserted(() -> {
            List<JsonNode> all = mesh.nodes().stream().map(FeeBooks::fees).toList();
            assertThat(all.stream().mapToLong(FeeBooks::balance).sum())
                    .as("the sum of the balances in %s", all)
                    .isZero();
        });
    }

    /** Without proofs, for which some cheques are always under way. */
    private static long balance(JsonNode fees) {
        return fees.path("balance").asLong(0) + total(fees, "spentOnProofs") - total(fees, "proofs");
    }

    private static long total(JsonNode fees, String name) {
        return fees.required("total").required(name).asLong();
    }

    static long spent(DemoNode node) {
        return fees(node).path("total").path("spentOnCircuits").asLong(0);
    }

    static long uncovered(JsonNode account) {
        return account.path("uncovered").asLong(0);
    }

    static JsonNode account(DemoNode at, String peer) {
        return find(fees(at).path("accounts"), "peer", peer);
    }

    static JsonNode bill(DemoNode at, String id) {
        return find(fees(at).path("bills"), "billId", id);
    }

    static JsonNode fees(DemoNode node) {
        return node.client().get("fees");
    }

    private static JsonNode find(JsonNode list, String field, String value) {
        return list.valueStream()
                .filter(item -> item.path(field).asString("").equals(value))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    static ConditionFactory soon(String what) {
        return await(what).atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(200));
    }
}
