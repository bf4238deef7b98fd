package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.ctl.run.FreePorts;

/**
 * A day's traffic of a laptop with 20 zones on five mirrors and two follows. Idle time, a recheck and a full lookup are measured on its
 * sockets, and multiplied by their daily numbers, which {@code QuietTest} and {@code FollowPauseTest} bound.
 */
@EnabledIfSystemProperty(named = "laptop.minutes", matches = "\\d+")
class LaptopTrafficIT {
    private static final int SERVERS = Integer.getInteger("laptop.servers", 26);
    private static final int MINUTES = Integer.getInteger("laptop.minutes", 0);
    private static final int ZONES = 20;

    /** A zone sends nothing between its checks, so fewer give the same result sooner. */
    private static final int SHARED_ZONES = Integer.getInteger("laptop.zones", ZONES);

    private static final int MIRRORS = 5;
    private static final int FOLLOWS = 2;
    private static final int SAMPLES = 10;
    private static final int HEADER_BYTES = 52;
    private static final Pattern COUNTER = Pattern.compile(" (bytes_acked|bytes_received|segs_out|segs_in):(\\d+)");

    /** In a day: circuits of all zones, rechecks of one follow, bytes of rate probes, and bytes in all. */
    private record Plan(int node, int circuits, int rechecks, long probeBytes, long maxBytes) {}

    // The totals guard the figures in docs/internals/performance.md, with room for the random cover traffic.
    private static final Plan USUAL = new Plan(SERVERS + 1, 70, 72, 2_000_000, 68_000_000);
    private static final Plan METERED = new Plan(SERVERS + 2, 26, 8, 0, 20_000_000);

    @TempDir
    Path work;

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void anIdleLaptopIsQuiet() throws Exception {
        List<Integer> ports = List.of(FreePorts.tcp(), FreePorts.tcp());
        try (TestMesh mesh = TestMesh.of(SERVERS + 2)
                        .processes(USUAL.node(), METERED.node())
                        .settings(node -> settings(node, ports))
                        .start();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Path file = Files.writeString(work.resolve("file"), "content");
            String followed = share(mesh, mesh.node(SERVERS), file, 1);
            Future<Long> usual = threads.submit(() -> new Laptop(mesh, USUAL).bytesPerDay(file, followed));
            long metered = new Laptop(mesh, METERED).bytesPerDay(file, followed);

            assertThat(usual.get()).isLessThan(USUAL.maxBytes());
            assertThat(metered).isLessThan(METERED.maxBytes());
        }
    }

    /** Nobody can dial a laptop: it does not listen at the address that it names. */
    private static List<String> settings(int node, List<Integer> ports) {
        if (node <= SERVERS) {
            return List.of();
        }
        int port = ports.get(node - USUAL.node());
        return List.of(
                "--mesh.gateway.link-address=127.0.0.2",
                "--mesh.gateway.link-port=" + port,
                "--mesh.gateway.advertised-endpoints=127.0.0.1:" + port,
                "--mesh.connection.metered=" + (node == METERED.node()));
    }

    /** Returns the last link. */
    private static String share(TestMesh mesh, TestNode owner, Path file, int zones) {
        await().atMost(TestMesh.LIMIT)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> owner.client().send(NodeApi.status()).peers() >= SERVERS - 1);
        mesh.nodes()
                .subList(0, MIRRORS)
                .forEach(mirror -> owner.mesh(
                                "mirror",
                                "use",
                                mirror.mesh("mirror", "invite", "--quota", "100M")
                                        .done())
                        .done());
        return IntStream.range(0, zones)
                .mapToObj(
                        zone -> owner.mesh("share", file, "--as", "zone" + zone).done())
                .toList()
                .getLast();
    }

    private static final class Laptop {
        private final TestMesh mesh;
        private final Plan plan;
        private final TestNode node;

        /** By local address; a link that has closed keeps its last count. */
        private final Map<String, Long> sockets = new HashMap<>();

        Laptop(TestMesh mesh, Plan plan) {
            this.mesh = mesh;
            this.plan = plan;
            this.node = mesh.node(plan.node());
        }

        long bytesPerDay(Path file, String followed) throws IOException, InterruptedException {
            share(mesh, node, file, SHARED_ZONES);
            System.out.println("node " + node.number() + " has shared");
            awaitNoCircuit(Duration.ofMinutes(1));
            long lookup = cost(followed, false, 1);
            long recheck = cost(followed, true, SAMPLES);
            long idle = idleBytesPerDay();
            // One circuit in 16 audits two chunks, and a renewal every five days sends two heads.
            long owning = plan.circuits() * (recheck + 150_000 / 16) + ZONES * 2 * 40_000 / 5;
            // A full lookup follows 96 rechecks, or a renewal.
            long following = FOLLOWS * (plan.rechecks() * (recheck + lookup / 96) + lookup / 5);
            System.out.printf("%s: bytes a day: idle %d, zones %d, follows %d%n", plan, idle, owning, following);
            return idle + plan.probeBytes() + owning + following;
        }

        private long idleBytesPerDay() throws IOException, InterruptedException {
            long before = bytes();
            for (int minute = 1; minute <= MINUTES; minute++) {
                Thread.sleep(Duration.ofMinutes(1));
                System.out.printf(
                        "node %d, %d links: %d bytes after minute %d%n",
                        node.number(), sockets.size(), bytes() - before, minute);
            }
            return (bytes() - before) * 1_440 / MINUTES;
        }

        private long cost(String link, boolean recheck, int times) throws IOException {
            long before = bytes();
            IntStream.range(0, times).forEach(_ -> node.client().send(ReadApi.follow(link, false, recheck)));
            awaitNoCircuit(Duration.ZERO);
            long each = (bytes() - before) / times;
            System.out.printf("node %d: %d bytes a %s%n", node.number(), each, recheck ? "recheck" : "lookup");
            return each;
        }

        private void awaitNoCircuit(Duration lasting) {
            await().atMost(Duration.ofMinutes(20))
                    .during(lasting)
                    .pollInterval(Duration.ofSeconds(3))
                    .until(() -> node.client().send(PeerApi.circuits(1)).items().isEmpty());
        }

        private long bytes() throws IOException {
            for (String line : Typed.other("ss", "-HOtinp", "state", "established")
                    .done()
                    .lines()
                    .toList()) {
                List<String> words = List.of(line.strip().split("\\s+", -1));
                if (line.contains("pid=" + node.process().pid() + ",")
                        && mesh.linkPorts().stream()
                                .anyMatch(port -> words.get(3).endsWith(":" + port))) {
                    sockets.put(
                            words.get(2),
                            COUNTER.matcher(line)
                                    .results()
                                    .mapToLong(it -> Long.parseLong(it.group(2))
                                            * (it.group(1).startsWith("segs") ? HEADER_BYTES : 1))
                                    .sum());
                }
            }
            return sockets.values().stream().mapToLong(Long::longValue).sum();
        }
    }
}
