package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.event.NewOperatorEventJson;

/** Runs the example's capsule manager beside three nodes, of which the second is a process of its own. */
@Weight(Weight.HEAVY)
class CapsuleManagerIT {
    private static final int ORDERS = 300;
    private static final int CAPSULES = 6;

    private final Map<Integer, Process> managers = new HashMap<>();

    @TempDir
    Path work;

    @AfterEach
    void stopManagers() throws InterruptedException {
        for (Process manager : managers.values()) {
            manager.destroyForcibly().waitFor();
        }
    }

    @Test
    void everyAcceptedOrderArrivesExactlyOnceAlthoughAManagerAndItsNodeAreKilled() throws Exception {
        try (TestMesh mesh = TestMesh.of(3).processes(2).start()) {
            mesh.awaitLinked();
            TestNode issuer = mesh.node(1);
            TestNode victim = mesh.node(2);
            String trusted = TestMesh.address(issuer);
            for (TestNode node : mesh.nodes()) {
                startManager(node, trusted);
            }
            List<String> capsules = IntStream.range(0, CAPSULES)
                    .mapToObj(i -> TestMesh.publishCapsule(issuer, ("program " + i).getBytes(UTF_8), "program")
                            .capsule()
                            .capsuleId())
                    .toList();
            List<String> accepted = new CopyOnWriteArrayList<>();
            CountDownLatch killed = new CountDownLatch(1);
            try (ExecutorService sender = Executors.newSingleThreadExecutor()) {
                Future<?> burst = sender.submit(() -> {
                    for (int i = 0; i < ORDERS; i++) {
                        // The rest of the burst follows the kill, however fast this machine is.
                        if (i == ORDERS * 2 / 3) {
                            assertThat(killed.await(TestMesh.LIMIT.toSeconds(), TimeUnit.SECONDS))
                                    .isTrue();
                        }
                        accepted.add(order(issuer, capsules.get(i * CAPSULES / ORDERS)));
                    }
                    return null;
                });
                await("the first orders")
                        .atMost(TestMesh.LIMIT)
                        .pollInterval(Duration.ofMillis(10))
                        .ignoreExceptions()
                        .until(() -> orders(victim).size() > 20);
                victim.process().kill();
                managers.get(victim.number()).destroyForcibly().waitFor();
                killed.countDown();
                burst.get();
            }
            victim.restart();
            startManager(victim, trusted);

            assertThat(accepted).hasSize(ORDERS).doesNotHaveDuplicates();
            for (TestNode node : mesh.nodes()) {
                await("the orders at node " + node.number())
                        .atMost(TestMesh.LIMIT)
                        .pollInterval(TestMesh.POLL)
                        .untilAsserted(() -> {
                            assertThat(orders(node)).isEqualTo(accepted);
                            for (int i = 0; i < CAPSULES; i++) {
                                assertThat(folderOf(node).resolve(capsules.get(i)))
                                        .hasContent("program " + i);
                            }
                        });
                assertThat(Files.readString(work.resolve(node.number() + ".log")))
                        .doesNotContainPattern("Events are missing:.*operator-event");
            }
        }
    }

    private static String order(TestNode issuer, String capsuleId) {
        return issuer.client()
                .send(EventApi.send(
                        new NewOperatorEventJson("install", "Please install this.", Map.of("capsuleId", capsuleId))))
                .eventId();
    }

    private Path folderOf(TestNode node) {
        return work.resolve("manager-" + node.number());
    }

    private void startManager(TestNode node, String trusted) throws IOException {
        Path script = Path.of("../examples/manager/manager.py");
        managers.put(
                node.number(),
                new ProcessBuilder(
                                "python3",
                                script.toString(),
                                node.folder().toString(),
                                trusted,
                                folderOf(node).toString())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                work.resolve(node.number() + ".log").toFile()))
                        .start());
    }

    private List<String> orders(TestNode node) throws SQLException {
        List<String> ids = new ArrayList<>();
        try (Connection db = DriverManager.getConnection(
                        "jdbc:sqlite:" + folderOf(node).resolve("manager.db") + "?busy_timeout=60000");
                Statement query = db.createStatement();
                ResultSet rows = query.executeQuery("select event_id from orders order by rowid")) {
            while (rows.next()) {
                ids.add(rows.getString(1));
            }
        }
        return ids;
    }
}
