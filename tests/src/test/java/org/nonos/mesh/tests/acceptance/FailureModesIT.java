package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.expose.NewServiceJson;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.CircuitJson;
import org.nonos.mesh.admin.peer.PeerApi;

/** Drills targeted blacklisting and a partition on nine real nodes, and prints the times that docs/internals/design.md reports. */
@Tag("long")
@Weight(Weight.ALONE)
class FailureModesIT {

    private static final int NODES = 9;
    private static final int GREETING = 42;
    private static final int VISIT_MILLIS = 30_000;

    private static TestMesh mesh;
    private static ServerSocket greeter;
    /** Each drill takes a new victim, which remembers no earlier attack. */
    private static int victims;

    @BeforeAll
    static void start() throws IOException {
        greeter = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(() -> {
            while (!greeter.isClosed()) {
                try {
                    Socket visitor = greeter.accept();
                    Thread.startVirtualThread(() -> greet(visitor));
                } catch (IOException e) {
                    // The drills are over.
                }
            }
        });
        mesh = TestMesh.of(NODES).start();
        mesh.nodes()
                .forEach(it ->
                        it.client().send(ExposeApi.add(new NewServiceJson(greeter.getLocalPort(), null, true, null))));
    }

    /** Greets a visitor, and keeps the connection open until the visitor closes it. */
    private static void greet(Socket visitor) {
        try (visitor) {
            visitor.getOutputStream().write(GREETING);
            visitor.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            // The visitor has left.
        }
    }

    @AfterAll
    static void stop() throws IOException {
        mesh.close();
        greeter.close();
    }

    /** A visit uses a single circuit, so it cannot fall back on another leg as a fetch does. */
    @ParameterizedTest
    @EnumSource
    void theVictimOfAThirdOfTheNodesIsServedAgainAndItsOperatorIsTold(Blacklister.Method method) throws IOException {
        linkAll();
        TestNode victim = mesh.node(++victims);
        List<TestNode> others = new ArrayList<>(mesh.nodes());
        others.remove(victim);
        TestNode server = others.removeLast();
        TestNode guard = firstHopTo(victim, server);
        others.remove(guard);
        List<TestNode> hostile = List.of(guard, others.removeLast(), others.removeLast());
        others.add(server);
        double guards = new Figures(victim.client()).value("mesh_routing_guards", "kept");
        assertThat(guards).isEqualTo(4);

        List<Blacklister> attack = hostile.stream()
                .map(it -> new Blacklister(it, TestMesh.address(victim), method))
                .toList();
        try {
            long began = System.nanoTime();
            await("a visit succeeds").atMost(TestMesh.LIMIT).until(() -> visits(victim, server));
            double delivered = secondsSince(began);
            if (method == Blacklister.Method.BAN) {
                reachBetweenRefusals(victim, guard);
            }
            AtomicInteger turn = new AtomicInteger();
            String name = TestMesh.address(guard).substring(0, 8);
            await("the finding names the guard").atMost(TestMesh.LIMIT).until(() -> {
                visits(victim, others.get(turn.incrementAndGet() % others.size()));
                return blockings(victim).anyMatch(it -> it.contains(name));
            });
            System.out.printf(
                    "%s: delivery after %.1f s, finding after %.1f s: %s%n",
                    method, delivered, secondsSince(began), blockings(victim).toList());

            for (TestNode honest : others) {
                assertThat(blockings(victim))
                        .noneMatch(it -> it.contains(TestMesh.address(honest).substring(0, 8)));
            }
            assertThat(new Figures(victim.client()).value("mesh_routing_guards", "kept"))
                    .isEqualTo(guards);
            assertThat(TestMesh.fetch(victim, publishEverywhere(server, method.name()))
                            .state())
                    .isEqualTo("done");
        } finally {
            attack.forEach(Blacklister::close);
        }
    }

    /**
     * A ban shows only when a circuit reaches the guard between two refused dials. By itself, the victim may wait ten minutes before it dials
     * again, and its circuits may never pass the guard.
     */
    private static void reachBetweenRefusals(TestNode victim, TestNode guard) {
        await("the guard refuses the victim").atMost(TestMesh.LIMIT).until(() -> {
            String state =
                    victim.client().send(PeerApi.link(TestMesh.address(guard))).state();
            dial(victim, guard);
            return state.equals("failed");
        });
        await("a circuit reaches the guard").atMost(TestMesh.LIMIT).until(() -> visits(victim, guard));
        dial(victim, guard);
    }

    @Test
    void bothSidesOfAPartitionGoOnAndAgreeAfterwards() {
        linkAll();
        List<TestNode> west = mesh.nodes().subList(0, NODES / 2);
        List<TestNode> east = mesh.nodes().subList(NODES / 2, NODES);
        west.forEach(node -> east.forEach(other -> node.client().send(PeerApi.ban(TestMesh.address(other)))));
        List<PublishedJson> published = List.of(publishAndFetch(west, "west"), publishAndFetch(east, "east"));
        assertThat(TestMesh.capsuleIds(east.getFirst()))
                .doesNotContain(published.getFirst().capsule().capsuleId());

        west.forEach(node -> east.forEach(other -> node.client().send(PeerApi.unban(TestMesh.address(other)))));
        long began = System.nanoTime();
        linkAll();
        published.forEach(it ->
                mesh.awaitEverywhere(it.capsule().capsuleId(), it.receipt().receiptId()));
        mesh.awaitAgreement();
        System.out.printf("partition: one root after %.1f s%n", secondsSince(began));
    }

    private static PublishedJson publishAndFetch(List<TestNode> side, String name) {
        PublishedJson published = TestMesh.publishCapsule(side.getFirst(), name.getBytes(US_ASCII), name);
        String id = published.capsule().capsuleId();
        await("the side knows " + name)
                .atMost(TestMesh.LIMIT)
                .until(() -> TestMesh.capsuleIds(side.getLast()).contains(id));
        assertThat(TestMesh.fetch(side.getLast(), id).state()).isEqualTo("done");
        return published;
    }

    private static String publishEverywhere(TestNode publisher, String name) {
        PublishedJson published = TestMesh.publishCapsule(publisher, name.getBytes(US_ASCII), name);
        mesh.awaitEverywhere(
                published.capsule().capsuleId(), published.receipt().receiptId());
        return published.capsule().capsuleId();
    }

    /** A node that was refused waits long before it dials again, so the drills dial for it. */
    private static void linkAll() {
        for (TestNode node : mesh.nodes()) {
            for (TestNode other : mesh.nodes().subList(node.number(), NODES)) {
                dial(node, other);
            }
        }
        mesh.awaitLinked();
    }

    private static void dial(TestNode from, TestNode to) {
        String endpoint = "127.0.0.1:" + mesh.linkPorts().get(to.number() - 1);
        from.client().send(PeerApi.dial(TestMesh.address(to), endpoint));
    }

    /** Reads the circuits during a visit, because only the open stream shows which circuit the victim uses. */
    private static TestNode firstHopTo(TestNode victim, TestNode server) throws IOException {
        await("the first visit").atMost(TestMesh.LIMIT).until(() -> visits(victim, server));
        try (Socket socket = socksSocket(victim)) {
            assertThat(isGreeted(socket, server)).isTrue();
            CircuitJson circuit = await("routing lists the visit's circuit")
                    .atMost(TestMesh.LIMIT)
                    .until(() -> circuitInUse(victim, server), Optional::isPresent)
                    .orElseThrow();
            // A path can have a fourth hop while the victim does not yet know all links of the new mesh.
            assertThat(circuit.path()).as("the path of %s", circuit).hasSizeGreaterThanOrEqualTo(3);
            String firstHop = circuit.path().getFirst();
            return mesh.nodes().stream()
                    .filter(it -> TestMesh.address(it).equals(firstHop))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static Optional<CircuitJson> circuitInUse(TestNode from, TestNode server) {
        return from.client().send(PeerApi.circuits(200)).items().stream()
                .filter(it -> it.openStreams() > 0 && it.path().getLast().equals(TestMesh.address(server)))
                .findFirst();
    }

    private static boolean visits(TestNode from, TestNode server) {
        try (Socket socket = socksSocket(from)) {
            return isGreeted(socket, server);
        } catch (IOException e) {
            return false;
        }
    }

    private static Socket socksSocket(TestNode node) {
        String[] socks = node.client().send(ExposeApi.list()).socks().split(":", -1);
        return new Socket(new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(socks[0], Integer.parseInt(socks[1]))));
    }

    private static boolean isGreeted(Socket socket, TestNode server) throws IOException {
        socket.setSoTimeout(VISIT_MILLIS);
        socket.connect(InetSocketAddress.createUnresolved(TestMesh.address(server), 80), VISIT_MILLIS);
        return socket.getInputStream().read() == GREETING;
    }

    private static Stream<String> blockings(TestNode node) {
        return node.client().send(NodeApi.status()).layers().stream()
                .flatMap(it -> it.findings().stream())
                .filter(it -> it.code().equals("ROUTING-GUARD-BLOCKS"))
                .map(FindingJson::sentence);
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
