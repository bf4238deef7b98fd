package org.nonos.mesh.tests.acceptance;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.demo.DemoMesh;
import org.nonos.mesh.ctl.demo.DemoNode;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.protocol.layer.Layer;

/** Node processes on loopback, and what a test asks of them. Data folders go when the mesh is closed. */
public final class TestMesh implements AutoCloseable {

    public static final Duration LIMIT = Duration.ofMinutes(4);
    private static final int LOG_LINES = 60;
    static final Duration POLL = Duration.ofMillis(250);

    private final DemoMesh mesh;
    private final List<Integer> linkPorts = new ArrayList<>();
    private final int beaconPort;

    private TestMesh(int size, IntFunction<List<String>> more) throws IOException {
        beaconPort = FreePorts.udp();
        for (int number = 1; number <= size; number++) {
            linkPorts.add(FreePorts.tcp());
        }
        mesh = new DemoMesh(Files.createTempDirectory("mesh-acceptance-"), size, true, number -> {
            List<String> arguments = new ArrayList<>(more.apply(number));
            if (arguments.stream().noneMatch(given -> given.startsWith("--mesh.gateway.beacon-port="))) {
                arguments.add("--mesh.gateway.beacon-port=" + beaconPort);
            }
            arguments.add("--mesh.gateway.link-port=" + linkPorts.get(number - 1));
            return arguments;
        });
    }

    /** Starts the nodes and returns when all are ready. */
    static TestMesh start(int size, IntFunction<List<String>> more) throws IOException {
        return start(size, more, folder -> {});
    }

    /** @param first sees the folder of node 1 before it starts */
    static TestMesh start(int size, IntFunction<List<String>> more, Consumer<Path> first) throws IOException {
        QuickStarts.prepare();
        TestMesh started = new TestMesh(size, more);
        try {
            first.accept(started.node(1).folder());
            for (DemoNode node : started.nodes()) {
                node.start();
            }
            await("all nodes ready")
                    .atMost(LIMIT)
                    .pollInterval(POLL)
                    .until(() -> started.nodes().stream().allMatch(DemoNode::isReady));
            return started;
        } catch (RuntimeException e) {
            started.tellLogs();
            started.close();
            throw e;
        }
    }

    static TestMesh start(int size) throws IOException {
        return start(size, number -> List.of());
    }

    public List<DemoNode> nodes() {
        return mesh.nodes();
    }

    /** @param number from 1 */
    public DemoNode node(int number) {
        return mesh.node(number);
    }

    List<Integer> linkPorts() {
        return linkPorts;
    }

    int beaconPort() {
        return beaconPort;
    }

    /** Returns once every node is linked to every other. */
    void awaitLinked() {
        int others = nodes().size() - 1;
        await("every node linked to every other")
                .atMost(LIMIT)
                .pollInterval(POLL)
                .until(() -> nodes().stream().allMatch(node -> linkedPeers(node).size() == others));
    }

    /** The status once it has all layers up. It leaves out a layer that takes 800 ms to answer, as any may on a busy machine. */
    public static StatusJson fullStatus(NodeClient client) {
        return await("all layers up")
                .atMost(LIMIT)
                .until(
                        () -> client.send(NodeApi.status()),
                        status -> status.layers().stream()
                                        .filter(layer -> layer.state().equals("up"))
                                        .count()
                                == Layer.values().length);
    }

    /** Returns once all nodes have one and the same root. */
    void awaitAgreement() {
        try {
            await("one root").atMost(LIMIT).pollInterval(POLL).until(() -> roots().size() == 1);
        } catch (ConditionTimeoutException late) {
            nodes().forEach(TestMesh::tellState);
            throw late;
        }
    }

    private static void tellState(DemoNode node) {
        System.out.println("--- node " + node.number() + ", linked to " + linkedPeers(node) + ", "
                + capsuleIds(node).size() + " manifests, "
                + receiptIds(node).size() + " receipts");
        System.out.println(node.client().send(NodeApi.roots()));
        System.out.println(node.client().send(NodeApi.status()));
    }

    Set<String> roots() {
        Set<String> roots = new HashSet<>();
        nodes().forEach(node -> roots.add(node.client().send(NodeApi.roots()).root()));
        return roots;
    }

    public static String address(DemoNode node) {
        return node.client().send(NodeApi.status()).onionAddress();
    }

    static Set<String> linkedPeers(DemoNode node) {
        return node.client()
                .list(PeerApi.list())
                .filter(PeerJson::linked)
                .map(PeerJson::onionAddress)
                .collect(Collectors.toSet());
    }

    public static PublishedJson publishCapsule(DemoNode node, byte[] bytes, String name) {
        return publishCapsule(node.client(), bytes, name);
    }

    public static PublishedJson publishCapsule(NodeClient client, byte[] bytes, String name) {
        return client.send(CapsuleApi.publish(bytes, name, "1").repeatable());
    }

    static Set<String> capsuleIds(DemoNode node) {
        return node.client().list(CapsuleApi.list()).map(CapsuleJson::capsuleId).collect(Collectors.toSet());
    }

    static Set<String> receiptIds(DemoNode node) {
        return node.client().list(ReceiptApi.list()).map(ReceiptJson::receiptId).collect(Collectors.toSet());
    }

    public void awaitEverywhere(String capsuleId, String receiptId) {
        for (DemoNode node : nodes()) {
            await("manifest and receipt at node " + node.number())
                    .atMost(LIMIT)
                    .pollInterval(POLL)
                    .until(() -> capsuleIds(node).contains(capsuleId)
                            && receiptIds(node).contains(receiptId));
        }
    }

    void awaitReceipt(String receiptId) {
        await("the receipt everywhere")
                .atMost(LIMIT)
                .pollInterval(POLL)
                .until(() -> nodes().stream().allMatch(node -> receiptIds(node).contains(receiptId)));
    }

    /** Fetches and returns the transfer as it ended. */
    public static TransferJson fetch(DemoNode node, String capsuleId) {
        return fetch(node.client(), capsuleId);
    }

    public static TransferJson fetch(NodeClient client, String capsuleId) {
        String id =
                client.send(CapsuleApi.fetch(capsuleId, FetchOptions.DEFAULT)).transferId();
        return await("the fetch has ended")
                .atMost(LIMIT)
                .pollInterval(POLL)
                .until(
                        () -> client.send(CapsuleApi.transfer(id)),
                        transfer -> !transfer.state().equals("running"));
    }

    static byte[] content(DemoNode node, String capsuleId) throws IOException {
        try (InputStream content = node.client().content(capsuleId)) {
            return content.readAllBytes();
        }
    }

    static String log(DemoNode node) throws IOException {
        Path log = node.folder().resolve("node.log");
        return Files.exists(log) ? Files.readString(log) : "";
    }

    /** What the nodes said last, for the report of a failed test. */
    void tellLogs() throws IOException {
        for (DemoNode node : nodes()) {
            System.out.println("--- log of node " + node.number());
            List<String> lines = log(node).lines().toList();
            lines.stream().skip(Math.max(0, lines.size() - LOG_LINES)).forEach(System.out::println);
        }
    }

    @Override
    public void close() {
        mesh.close();
    }
}
