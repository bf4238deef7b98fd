package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.expose.NewServiceJson;
import org.nonos.mesh.ctl.client.NodeRefusal;

/** Node 1 visits a hidden service of node 2 without a pause, while the other nodes are restarted one after the other. */
@Weight(Weight.HEAVY)
class RollingRestartIT {

    private static final int NODES = 6;
    private static final int VISITORS = 3;

    private final AtomicInteger answered = new AtomicInteger();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean visiting = true;

    @Test
    void noRequestIsLostAndAnOpenConnectionSurvives() throws Exception {
        try (ServerSocket program = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                // The limit is for a slow machine. A drain ends as soon as the streams have moved.
                TestMesh mesh = TestMesh.of(NODES)
                        .settings(node -> List.of("--mesh.gateway.drain-seconds=" + (node > 2 ? 30 : 0)))
                        .start()) {
            Thread.startVirtualThread(() -> serve(program));
            mesh.awaitLinked();
            // The node refuses the service until it has learned of a full path.
            String address = await().atMost(TestMesh.LIMIT)
                    .ignoreExceptionsInstanceOf(NodeRefusal.class)
                    .until(
                            () -> mesh.node(2)
                                    .client()
                                    .send(ExposeApi.add(new NewServiceJson(program.getLocalPort(), null, false, null))),
                            Objects::nonNull)
                    .address();
            URI socks = URI.create(
                    "socks://" + mesh.node(1).client().send(ExposeApi.list()).socks());
            Callable<Socket> connect = () -> connect(socks, address);
            awaitPublished(mesh.node(2));

            List<Thread> visitors = Stream.generate(() -> Thread.startVirtualThread(() -> visit(connect)))
                    .limit(VISITORS)
                    .toList();
            try (Socket kept = connect.call()) {
                for (int relay = 3; relay <= NODES; relay++) {
                    awaitFurtherAnswers();
                    mesh.node(relay).restart();
                    mesh.awaitLinked();
                    assertThat(echo(kept, relay)).isEqualTo(relay);
                }
                awaitFurtherAnswers();
            } finally {
                visiting = false;
                for (Thread visitor : visitors) {
                    visitor.join();
                }
            }
            assertThat(failures).isEmpty();
        }
    }

    private static void awaitPublished(TestNode host) {
        await().atMost(TestMesh.LIMIT)
                .until(() -> host.client().send(ExposeApi.list()).items().stream()
                        .allMatch(it -> it.introductionPoints() == 3 && it.directories() == NODES));
    }

    private void awaitFurtherAnswers() {
        int wanted = answered.get() + 3 * VISITORS;
        await().atMost(TestMesh.LIMIT).until(() -> answered.get() >= wanted || !failures.isEmpty());
    }

    private void visit(Callable<Socket> connect) {
        while (visiting && failures.isEmpty()) {
            try (Socket socket = connect.call()) {
                if (echo(socket, 42) == 42) {
                    answered.incrementAndGet();
                } else {
                    failures.add("The connection ended without an answer.");
                }
            } catch (Exception e) {
                failures.add(e.toString());
            }
        }
    }

    private static Socket connect(URI socks, String address) throws IOException {
        Socket socket =
                new Socket(new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(socks.getHost(), socks.getPort())));
        socket.setSoTimeout(120_000);
        socket.connect(InetSocketAddress.createUnresolved(address, 80));
        return socket;
    }

    private static int echo(Socket socket, int value) throws IOException {
        socket.getOutputStream().write(value);
        return socket.getInputStream().read();
    }

    private static void serve(ServerSocket program) {
        while (!program.isClosed()) {
            try {
                Socket visitor = program.accept();
                Thread.startVirtualThread(() -> answer(visitor));
            } catch (IOException _) {
                // The test has closed the socket.
            }
        }
    }

    private static void answer(Socket visitor) {
        try (visitor) {
            visitor.getInputStream().transferTo(visitor.getOutputStream());
        } catch (IOException _) {
            // The visitor notices that too.
        }
    }
}
