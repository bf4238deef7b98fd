package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.expose.NewServiceJson;
import org.nonos.mesh.admin.expose.ServiceJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;

/** A web server behind one node is read from another through SOCKS5: under the node's address, and under one of its own. */
@UsesSharedMesh
@Weight(Weight.ALONE)
class ServicesIT {

    private static final byte[] PAGE = new byte[700_001];
    private static HttpServer server;

    @BeforeAll
    static void serve() throws IOException {
        new Random(17).nextBytes(PAGE);
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, PAGE.length);
            exchange.getResponseBody().write(PAGE);
            exchange.close();
        });
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    private static ServiceJson expose(TestNode node, boolean atNode) {
        return node.client()
                .send(ExposeApi.add(new NewServiceJson(server.getAddress().getPort(), null, atNode, null)));
    }

    private static String socks(TestNode node) {
        return node.client().send(ExposeApi.list()).socks();
    }

    private static byte[] curl(TestNode from, String url) throws IOException, InterruptedException {
        Process curl = new ProcessBuilder("curl", "-s", "--max-time", "60", "--socks5-hostname", socks(from), url)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        byte[] heard = curl.getInputStream().readAllBytes();
        assertThat(curl.waitFor(70, TimeUnit.SECONDS)).isTrue();
        assertThat(curl.exitValue()).as("curl %s", url).isZero();
        return heard;
    }

    private static void assumeCurl() {
        try {
            assumeTrue(new ProcessBuilder("curl", "--version").start().waitFor() == 0, "curl does not run here");
        } catch (IOException e) {
            assumeTrue(false, "there is no curl here");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void curlReadsAPublicServiceOfAnotherNode(TestMesh mesh) throws Exception {
        assumeCurl();
        String address = expose(mesh.node(2), true).address();
        assertThat(address).isEqualTo(TestMesh.address(mesh.node(2)));
        assertThat(Arrays.mismatch(curl(mesh.node(1), "http://" + address + "/"), PAGE))
                .isEqualTo(-1);
    }

    @Test
    void aHiddenServiceIsReadByCurlAndByAnyProgramThatSpeaksSocks(TestMesh mesh) throws Exception {
        ServiceJson added = expose(mesh.node(3), false);
        String address = added.address();
        assertThat(address).endsWith("c.mesh").isNotEqualTo(TestMesh.address(mesh.node(3)));
        await("it can be reached")
                .atMost(2, TimeUnit.MINUTES)
                .until(() -> mesh.node(3).client().send(ExposeApi.list()).items().stream()
                        .anyMatch(service -> service.address().equals(address)
                                && service.introductionPoints() == 3
                                && service.directories() == SharedMesh.NODES));
        // Each of the five is a directory, so the host has just uploaded to itself.
        String host = TestMesh.address(mesh.node(3));
        assertThat(mesh.node(3).client().send(PeerApi.circuits(200)).items())
                .anySatisfy(circuit -> assertThat(circuit.path())
                        .hasSizeGreaterThanOrEqualTo(3)
                        .endsWith(host));
        assertThat(Arrays.mismatch(get(mesh.node(5), address), PAGE)).isEqualTo(-1);
        assumeCurl();
        assertThat(Arrays.mismatch(curl(mesh.node(4), "http://" + address + "/"), PAGE))
                .isEqualTo(-1);
    }

    @Test
    void aLabelBindsAHiddenServiceToItsPostQuantumKeyAndEveryHopIsVerified(TestMesh mesh) throws Exception {
        TestNode host = mesh.node(2);
        TestNode visitor = mesh.node(4);
        ServiceJson added = expose(host, false);
        ServiceAddress otherKey =
                ServiceAddress.parse(added.address()).asOptional().orElseThrow().boundTo(Bytes32.ZERO);
        visitor.mesh("zone", "set", "quantum", "right", added.postQuantumAddress())
                .done();
        visitor.mesh("zone", "set", "quantum", "wrong", otherKey.text()).done();
        await("it can be reached")
                .atMost(2, TimeUnit.MINUTES)
                .until(() -> host.client().send(ExposeApi.list()).items().stream()
                        .anyMatch(service -> service.id().equals(added.id())
                                && service.introductionPoints() == 3
                                && service.directories() == SharedMesh.NODES));

        assertThat(Arrays.mismatch(get(visitor, "right.quantum.mesh"), PAGE)).isEqualTo(-1);
        assertThat(Arrays.mismatch(get(visitor, added.address()), PAGE)).isEqualTo(-1);
        assertThat(new String(get(visitor, "wrong.quantum.mesh"), StandardCharsets.ISO_8859_1))
                .contains("No web server answered");
        assertThat(visitor.client().send(PeerApi.circuits(200)).items())
                .filteredOn(circuit -> !circuit.state().equals("building"))
                .isNotEmpty()
                .allSatisfy(circuit -> assertThat(circuit.postQuantum())
                        .hasSameSizeAs(circuit.path())
                        .containsOnly(true));
        // Other tests need the pins of the shared nodes.
        visitor.mesh("peers", "unpin", new NodeId(Bytes32.ZERO).onionAddress().text())
                .done();
    }

    /** By Java's own SOCKS client, which leaves the name to the proxy. */
    private static byte[] get(TestNode from, String address) throws IOException {
        String[] socks = socks(from).split(":");
        Proxy proxy = new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(socks[0], Integer.parseInt(socks[1])));
        try (Socket socket = new Socket(proxy)) {
            socket.setSoTimeout(60_000);
            socket.connect(InetSocketAddress.createUnresolved(address, 80), 60_000);
            String request = "GET / HTTP/1.0\r\nHost: " + address + "\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            InputStream in = socket.getInputStream();
            byte[] all = in.readAllBytes();
            int body = new String(all, StandardCharsets.ISO_8859_1).indexOf("\r\n\r\n") + 4;
            return Arrays.copyOfRange(all, body, all.length);
        }
    }

    @Test
    void anAddressOfNobodyIsRefusedWithinTheStatedTime(TestMesh mesh) {
        // A malformed address would be refused before any lookup.
        String nobody = ServiceAddress.of(new IdentityKey(new byte[IdentityKey.SEED_BYTES])
                        .nodeId()
                        .key())
                .text();
        long from = System.nanoTime();
        assertThatThrownBy(() -> get(mesh.node(1), nobody))
                .isInstanceOf(IOException.class)
                .hasMessageMatching("SOCKS: (Host unreachable|TTL expired)");
        assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - from)).isLessThan(35);
    }
}
