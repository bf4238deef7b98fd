package org.nonos.mesh.tests.acceptance;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.peer.EdgeJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.receipt.ReceiptJson;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.util.FileSystemUtils;

/** Nodes on loopback in a realm of their own, and what a test asks of them. Data folders go when the mesh is closed. */
public final class TestMesh implements AutoCloseable {

    public static final Duration LIMIT = Duration.ofMinutes(4);
    private static final int LOG_LINES = 60;
    static final Duration POLL = Duration.ofMillis(250);

    private final Path home;
    private final List<TestNode> nodes;
    private final List<Integer> linkPorts;
    private final int beaconPort;

    TestMesh(Path home, List<TestNode> nodes, List<Integer> linkPorts, int beaconPort) {
        this.home = home;
        this.nodes = nodes;
        this.linkPorts = linkPorts;
        this.beaconPort = beaconPort;
    }

    public static MeshBuilder of(int size) {
        return new MeshBuilder(size);
    }

    public List<TestNode> nodes() {
        return nodes;
    }

    /** @param number from 1 */
    public TestNode node(int number) {
        return nodes.get(number - 1);
    }

    List<Integer> linkPorts() {
        return linkPorts;
    }

    int beaconPort() {
        return beaconPort;
    }

    /** Returns once every node is linked to every other. */
    public void awaitLinked() {
        int others = nodes().size() - 1;
        await("every node linked to every other")
                .atMost(LIMIT)
                .pollInterval(POLL)
                .until(() -> nodes().stream().allMatch(node -> linkedPeers(node).size() == others));
    }

    /**
     * Returns once each node knows all links between the others. Until then, a circuit may have a fourth hop. Use this method
     * for at most five nodes, because a node with more links may list its last ones minutes later.
     */
    void awaitMapped() {
        int links = nodes().size() * (nodes().size() - 1) / 2;
        await("every node knows every link")
                .atMost(LIMIT)
                .pollInterval(POLL)
                .until(() -> nodes().stream().allMatch(node -> signedLinks(node) == links));
    }

    private static long signedLinks(TestNode node) {
        return node.client().send(PeerApi.topology()).edges().stream()
                .filter(EdgeJson::bothSigned)
                .count();
    }

    /** The status once it has all layers up. */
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

    private static void tellState(TestNode node) {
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

    public static String address(TestNode node) {
        return node.client().send(NodeApi.status()).onionAddress();
    }

    static Set<String> linkedPeers(TestNode node) {
        return node.client()
                .list(PeerApi.list())
                .filter(PeerJson::linked)
                .map(PeerJson::onionAddress)
                .collect(Collectors.toSet());
    }

    public static PublishedJson publishCapsule(TestNode node, byte[] bytes, String name) {
        return publishCapsule(node.client(), bytes, name);
    }

    public static PublishedJson publishCapsule(NodeClient client, byte[] bytes, String name) {
        return client.send(CapsuleApi.publish(bytes, name, "1").repeatable());
    }

    static Set<String> capsuleIds(TestNode node) {
        return node.client().list(CapsuleApi.list()).map(CapsuleJson::capsuleId).collect(Collectors.toSet());
    }

    static Set<String> receiptIds(TestNode node) {
        return node.client().list(ReceiptApi.list()).map(ReceiptJson::receiptId).collect(Collectors.toSet());
    }

    public void awaitEverywhere(String capsuleId, String receiptId) {
        for (TestNode node : nodes()) {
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
    public static TransferJson fetch(TestNode node, String capsuleId) {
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

    static byte[] content(TestNode node, String capsuleId) throws IOException {
        try (InputStream content = node.client().content(capsuleId)) {
            return content.readAllBytes();
        }
    }

    /** What the processes said last, for the report of a failed test. */
    void tellLogs() {
        for (TestNode node : nodes) {
            if (node instanceof ProcessNode process) {
                System.out.println("--- log of node " + node.number());
                List<String> lines = process.log().lines().toList();
                lines.stream().skip(Math.max(0, lines.size() - LOG_LINES)).forEach(System.out::println);
            }
        }
    }

    @Override
    public void close() {
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::stop, Thread.ofPlatform()::start))
                .toList()
                .forEach(CompletableFuture::join);
        FileSystemUtils.deleteRecursively(home.toFile());
    }
}
