package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.nonos.mesh.ctl.demo.DemoNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The accounts of all nodes of a mesh. They are never at rest: some cheques for proofs are always under way, and an idle
 * circuit pays for the renewal of its keys in each cycle.
 */
final class FeeBooks {

    /** What bringing receipts can add to an account during a test. */
    private static final long PROOF_UNITS = 64;

    private static final Duration LONGER_THAN_A_COUNT = Duration.ofSeconds(4);
    private static final Duration LONGER_THAN_A_CHEQUE = Duration.ofSeconds(12);

    private final TestMesh mesh;
    private final Map<Account, Long> writtenOff = new HashMap<>();

    private record Account(DemoNode at, String peer) {}

    /** What one node owes another, as the creditor sees it. */
    final class Debt {

        private final Account account;
        private final long unitsThen;
        private final long spentThen = spentByAll();

        private Debt(Account account) {
            this.account = account;
            this.unitsThen = balance(account);
        }

        void assertTakenOff(JsonNode bill) {
            long units = bill.path("units").asLong(0);
            assertThat(units).isBetween(1_024L, unitsThen + meanwhile());
            assertFallenBy(units);
        }

        void assertFallenBy(long units) {
            awaitAddingUp();
            assertThat(unitsThen - balance(account)).isCloseTo(units, within(meanwhile()));
        }

        /** The most that proofs and idle circuits can have changed it by. */
        private long meanwhile() {
            return PROOF_UNITS + spentByAll() - spentThen;
        }
    }

    FeeBooks(TestMesh mesh) {
        this.mesh = mesh;
    }

    Debt debt(String debtor, DemoNode creditor) {
        awaitAddingUp();
        return new Debt(new Account(creditor, debtor));
    }

    /** From now on no cheque is expected for what stays without one for longer than cheques take; answers how much that is. */
    long writeOff() {
        // What is not in the first look is never written off, and a gateway may not have told its last count yet.
        Map<Account, Long> least = new HashMap<>(
                soon("the last counts").pollDelay(LONGER_THAN_A_COUNT).until(this::unsigned, _ -> true));
        soon("what stays unsigned").during(LONGER_THAN_A_CHEQUE).untilAsserted(() -> {
            Map<Account, Long> now = unsigned();
            least.replaceAll((account, units) -> Math.min(units, now.getOrDefault(account, 0L)));
        });
        least.forEach((account, units) -> writtenOff.merge(account, units, Long::sum));
        return sum(least);
    }

    /** Until there are cheques for all cells so far, and both ends of each link count alike. */
    void awaitAddingUp() {
        Map<Account, Long> open = unsigned();
        soon("cheques for all that was counted").untilAsserted(() -> {
            Map<Account, Long> now = unsigned();
            open.keySet().retainAll(now.keySet());
            open.replaceAll((account, _) -> now.get(account));
            assertThat(open).isEmpty();
        });

        soon("balances that add up").during(Duration.ofSeconds(1)).untilAsserted(() -> {
            List<JsonNode> all = mesh.nodes().stream().map(FeeBooks::fees).toList();
            assertThat(all.stream().mapToLong(FeeBooks::claims).sum())
                    .as("the sum of the claims in %s", all)
                    .isEqualTo(sum(writtenOff));
        });
    }

    /** Signed or not, without proofs. */
    private static long claims(JsonNode fees) {
        return fees.path("balance").asLong(0)
                + fees.path("accounts")
                        .valueStream()
                        .mapToLong(FeeBooks::uncovered)
                        .sum()
                + fees.path("total").path("spentOnProofs").asLong(0)
                - fees.path("total").path("proofs").asLong(0);
    }

    private Map<Account, Long> unsigned() {
        Map<Account, Long> unsigned = new HashMap<>();
        for (DemoNode node : mesh.nodes()) {
            for (JsonNode shown : fees(node).path("accounts")) {
                Account account = new Account(node, shown.path("peer").asString(""));
                unsigned.put(account, uncovered(shown) - writtenOff.getOrDefault(account, 0L));
            }
        }
        unsigned.values().removeIf(units -> units == 0);
        return unsigned;
    }

    private static long sum(Map<Account, Long> units) {
        return units.values().stream().mapToLong(Long::longValue).sum();
    }

    private long spentByAll() {
        return mesh.nodes().stream().mapToLong(FeeBooks::spent).sum();
    }

    static long spent(DemoNode node) {
        return fees(node).path("total").path("spentOnCircuits").asLong(0);
    }

    private static long uncovered(JsonNode account) {
        return account.path("uncovered").asLong(0);
    }

    /** Signed or not. */
    private static long balance(Account account) {
        JsonNode shown = account(account.at(), account.peer());
        return shown.path("balance").asLong(0) + uncovered(shown);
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
