package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.node.DiskJson;

/** An operator checks whole nodes, and exposes a program that listens on another host. */
class HealthIT {

    /** This loopback address stands for another container: a connection to 127.0.0.1 does not reach it. */
    private static final String HOST = "127.0.0.2";

    @Test
    void aWholeNodeIsHealthyAndItsNamedTargetSurvivesARestart() throws Exception {
        try (TestMesh mesh = TestMesh.of(2)
                .settings("--mesh.gateway.service-hosts=web, " + HOST)
                .start()) {
            mesh.awaitLinked();
            TestNode node = mesh.node(1);
            assertHealthy(node);
            try (ServerSocket program = new ServerSocket(0, 50, InetAddress.ofLiteral(HOST))) {
                Thread.startVirtualThread(() -> greet(program));
                int port = program.getLocalPort();
                assertThat(node.mesh("expose", port, "--host", "db").refused()).contains("mesh.gateway.service-hosts");
                assertThat(node.mesh("expose", port, "--public", "--host", HOST).done())
                        .contains(HOST + ":" + port);
                node.client()
                        .send(ExposeApi.allow(
                                node.client()
                                        .send(ExposeApi.list())
                                        .items()
                                        .getFirst()
                                        .id(),
                                List.of()));

                node.restart();

                mesh.awaitLinked();
                await().atMost(TestMesh.LIMIT).ignoreExceptions().until(() -> firstByte(mesh.node(2), node) == 42);
            }
            assertThatThrownBy(() -> firstByte(mesh.node(2), node)).isInstanceOf(IOException.class);
            await().atMost(TestMesh.LIMIT)
                    .until(() -> node.mesh("status").done().contains("GATEWAY-SERVICE-TARGET-DOWN"));
        }
    }

    private static void assertHealthy(TestNode node) {
        await().atMost(TestMesh.LIMIT).ignoreExceptions().untilAsserted(() -> {
            node.mesh("status", "--check").done();
            assertThat(node.client().url().resolve("healthz").toURL().openStream())
                    .hasContent("{\"healthy\":true,\"failing\":[],\"codes\":[]}");
            assertThat(node.client().send(CapsuleApi.storage()).disks())
                    .singleElement()
                    .extracting(DiskJson::layers)
                    .isEqualTo(List.of("gateway", "discovery", "trust", "routing", "state"));
            assertThat(new Figures(node.client()).value("mesh_node_healthy")).isOne();
        });
    }

    private static void greet(ServerSocket program) {
        while (!program.isClosed()) {
            try (Socket visitor = program.accept()) {
                visitor.getOutputStream().write(42);
            } catch (IOException e) {
                // A probe has left early, or the test has closed the socket.
            }
        }
    }

    private static int firstByte(TestNode from, TestNode to) throws IOException {
        URI socks = URI.create("socks://" + from.client().send(ExposeApi.list()).socks());
        try (Socket socket =
                new Socket(new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(socks.getHost(), socks.getPort())))) {
            socket.setSoTimeout(30_000);
            socket.connect(InetSocketAddress.createUnresolved(TestMesh.address(to), 80));
            return new DataInputStream(socket.getInputStream()).readByte();
        }
    }
}
