package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.EventStream;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.event.EventType;
import org.nonos.mesh.admin.event.NewOperatorEventJson;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.admin.node.NodeApi;

/** One of four whole nodes floods, and every attempt of the others must work; {@code -Dmesh.attempts=100} sets their number. */
class FloodsIT {

    private static final int ATTEMPTS = Integer.getInteger("mesh.attempts", 3);

    private static TestMesh mesh;

    @BeforeAll
    static void start() throws IOException {
        // Trust establishes a node, which by age takes a day.
        mesh = TestMesh.of(4)
                .settings(
                        "--mesh.trust.uptime-probe=1s",
                        "--mesh.gateway.zones.max-heads=8",
                        "--mesh.gateway.events.max-bytes=1048576")
                .start();
        mesh.awaitLinked();
    }

    @AfterAll
    static void stop() {
        mesh.close();
    }

    @Test
    void aTicketHolderSharesAndWithdrawsThoughStrangersTakeTheMirrorsQuotaAndDirectory() {
        TestNode mirror = mesh.node(1);
        TestNode owner = mesh.node(2);
        mirror.mesh("mirror", "open", "--quota", "2M").done();
        owner.mesh(
                        "mirror",
                        "use",
                        mirror.mesh("mirror", "invite", "--quota", "1G").done())
                .done();
        try (Flooder flooder = new Flooder(mesh.node(4))) {
            Future<?> flood = flooder.sendHeads(mirror);
            await("the operator is told")
                    .atMost(TestMesh.LIMIT)
                    .pollInterval(TestMesh.POLL)
                    .untilAsserted(() -> assertThat(
                                    mirror.client().send(NodeApi.status()).toString())
                            .contains("GATEWAY-MIRROR-FULL", "GATEWAY-ZONE-DIRECTORY-FULL"));
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                String text = "attempt " + attempt;
                Typed shared = owner.meshWithInput(text.getBytes(UTF_8), "share", "-");
                assertThat(shared.err()).as(text).doesNotContain("The mirror ");
                assertThat(mesh.node(3).mesh("get", shared.done(), "-o", "-").done())
                        .isEqualTo(text);
                owner.mesh("withdraw", shared.done()).done();
            }
            assertThat(flood).isNotDone();
            System.out.println(
                    ATTEMPTS + " shares, reads and withdrawals, while the flood was refused as " + flooder.refusals());
        }
    }

    @Test
    void theEventsOfEstablishedNodesReachFullTables() {
        List<TestNode> honest = mesh.nodes().subList(0, 3);
        try (Flooder flooder = new Flooder(mesh.node(4))) {
            Future<?> flood = flooder.sendEvents();
            honest.forEach(FloodsIT::awaitEviction);
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                String id = honest.get(attempt % honest.size())
                        .client()
                        .send(EventApi.send(new NewOperatorEventJson(null, "attempt " + attempt, null)))
                        .eventId();
                awaitAll(
                        honest,
                        "event " + attempt,
                        events -> events.anyMatch(it -> it.eventId().equals(id)));
            }
            assertThat(flood).isNotDone();
        }
    }

    private static void awaitEviction(TestNode node) {
        await("a full table at node " + node.number())
                .atMost(TestMesh.LIMIT)
                .pollInterval(TestMesh.POLL)
                .until(() -> {
                    try (EventStream<NodeEvent> events =
                            node.client().send(EventApi.follow(0, Set.of(), Set.of("flood")))) {
                        return events.next().orElseThrow().is(EventType.GAP);
                    }
                });
    }

    private static void awaitAll(List<TestNode> nodes, String what, Predicate<Stream<OperatorEventJson>> holds) {
        nodes.forEach(node -> await(what + " at node " + node.number())
                .atMost(TestMesh.LIMIT)
                .pollInterval(TestMesh.POLL)
                .until(() -> holds.test(node.client().list(EventApi.operatorEvents()))));
    }
}
