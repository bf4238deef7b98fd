package org.nonos.mesh.benchmarks.onion;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import org.nonos.mesh.benchmarks.ProcessFigures;
import org.nonos.mesh.benchmarks.node.Waiting;
import org.nonos.mesh.ctl.demo.DemoMesh;
import org.nonos.mesh.ctl.demo.DemoNode;
import tools.jackson.databind.JsonNode;

/** Five nodes on loopback; the last exposes the sink at its own address, the first one's SOCKS port reaches it. */
final class MeshNetwork implements AutoCloseable {

    private static final int NODES = 5;
    private static final int PORT = 80;
    /** Warming up takes thousands of circuits; a node as it comes takes ten a second from one peer, and holds 256. */
    private static final List<String> ROOM = List.of(
            "--mesh.gateway.limits.creates-per-second-per-link=1000",
            "--mesh.gateway.service-limits.max-socks-connections=2048",
            "--mesh.gateway.service-limits.max-shared-circuits=2048",
            "--mesh.gateway.service-limits.max-service-connections=2048",
            "--mesh.routing.limits.creates-per-second-per-peer=1000",
            "--mesh.routing.limits.creates-per-second=1000",
            "--mesh.routing.limits.max-circuits=2048");

    private final DemoMesh mesh;
    private final String host;
    private final InetSocketAddress proxy;
    private int users;

    private MeshNetwork(DemoMesh mesh, String host, InetSocketAddress proxy) {
        this.mesh = mesh;
        this.host = host;
        this.proxy = proxy;
    }

    static MeshNetwork start(int sinkPort) throws IOException, InterruptedException {
        DemoMesh mesh = new DemoMesh(Files.createTempDirectory("mesh-benchmark-"), NODES, true, _ -> ROOM);
        try {
            Waiting.linked(mesh);
            String address = mesh.node(NODES)
                    .client()
                    .post("services", "{\"atNode\": true, \"port\": " + PORT + ", \"targetPort\": " + sinkPort + "}")
                    .path("address")
                    .asString("");
            String[] socks = mesh.node(1)
                    .client()
                    .get("services")
                    .path("socks")
                    .asString("")
                    .split(":");
            MeshNetwork network = new MeshNetwork(
                    mesh,
                    address.endsWith(".mesh") ? address : address + ".mesh",
                    new InetSocketAddress(socks[0], Integer.parseInt(socks[1])));
            Waiting.until("three hops can be built", network::hasThreeHops);
            return network;
        } catch (IOException | InterruptedException | RuntimeException e) {
            mesh.close();
            throw e;
        }
    }

    /** With a new user each time: an old one stays with the circuit that it has. */
    private boolean hasThreeHops() {
        try (SinkStream stream = open("first-" + users++)) {
            stream.download(1);
        } catch (IOException e) {
            return false;
        }
        for (JsonNode circuit : mesh.node(1).client().get("circuits?limit=200").path("items")) {
            if (circuit.path("path").size() == 3) {
                return true;
            }
        }
        return false;
    }

    DemoMesh mesh() {
        return mesh;
    }

    /** Opens a stream to the sink over a circuit that no other user shares. */
    SinkStream open(String user) throws IOException {
        return SinkStream.open(proxy, host, PORT, user);
    }

    double allCpuSeconds() {
        return ProcessFigures.cpuSeconds(
                mesh.nodes().stream().map(DemoNode::pid).toList());
    }

    long residentBytes() {
        return mesh.nodes().stream()
                .mapToLong(node -> ProcessFigures.residentBytes(node.pid()))
                .sum();
    }

    @Override
    public void close() {
        mesh.close();
    }
}
