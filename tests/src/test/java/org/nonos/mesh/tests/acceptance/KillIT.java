package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.capsule.PublishedJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.trust.ExplanationJson;
import org.nonos.mesh.admin.trust.TrustApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.LayerUnavailable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Nodes are killed with SIGKILL, and recover, while all of them publish. {@code -Dmesh.kills=20} kills more often than the suite
 * does; {@code -Dmesh.seed=N} repeats a run's choices.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Weight(Weight.HEAVY)
class KillIT {

    private static final int NODES = 5;
    private static final int KILLS = Integer.getInteger("mesh.kills", 5);
    private static final long SEED = Long.getLong("mesh.seed", new Random().nextLong(1L << 40));
    private static final int MAX_CAPSULE_BYTES = 200_000;

    /** At the capped rate, this many bytes take half a minute, so the kill meets a fetch that is under way. */
    private static final int FETCHED_BYTES = 16_000_000;

    private static final long PUBLISH_PAUSE_MILLIS = 400;

    /** Publications that a victim misses at least, and has to catch up on. */
    private static final int BACKLOG = 8;

    private static final int LAST_BACKLOG = 200;

    private static TestMesh mesh;

    /** A publication that the node has answered with 201. */
    private record Acknowledged(TestNode node, String capsuleId, String receiptId, Bytes32 hash) {}

    private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicInteger publications = new AtomicInteger();

    @BeforeAll
    static void start() throws IOException {
        System.out.println("kills " + KILLS + ", seed " + SEED);
        mesh = TestMesh.of(NODES).allProcesses().start();
        mesh.awaitLinked();
    }

    @AfterAll
    static void stop() {
        if (mesh != null) {
            mesh.close();
        }
    }

    @Test
    @Order(1)
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void nothingAcknowledgedIsEverLost() throws Exception {
        Random random = new Random(SEED);
        for (int kill = 1; kill <= KILLS; kill++) {
            TestNode victim = mesh.node(1 + random.nextInt(NODES));
            killWhileAllPublish(victim, 300 + random.nextInt(1_200));
            restartUnderLoad(victim, kill == KILLS ? LAST_BACKLOG : BACKLOG);
        }
        System.out.println(acknowledged.size() + " publications acknowledged");
        assertThat(acknowledged).hasSizeGreaterThan((KILLS - 1) * BACKLOG + LAST_BACKLOG);

        for (Acknowledged one : acknowledged) {
            // A layer may be late on a busy machine; what it then says must be right at once.
            await().atMost(TestMesh.LIMIT)
                    .pollDelay(0, TimeUnit.MILLISECONDS)
                    .ignoreException(LayerUnavailable.class)
                    .until(() -> isHeld(one));
        }
        mesh.awaitAgreement();
        for (TestNode node : mesh.nodes()) {
            Set<String> manifests = TestMesh.capsuleIds(node);
            Set<String> receipts = TestMesh.receiptIds(node);
            assertThat(acknowledged).allSatisfy(one -> {
                assertThat(manifests).as("node %d", node.number()).contains(one.capsuleId());
                assertThat(receipts).as("node %d", node.number()).contains(one.receiptId());
            });
        }
    }

    /** A fetch syncs its file only at its end, so a power cut can leave records of content that never reached the disk. */
    @Test
    @Order(2)
    void aKilledFetchKeepsNoWrongByteAndAFinishedOneLosesNone() throws Exception {
        TestNode fetcher = mesh.node(2);
        fetcher.restart("--mesh.gateway.bandwidth-cap-bytes=500000");
        mesh.awaitLinked();
        byte[] content = new byte[FETCHED_BYTES];
        new Random(SEED).nextBytes(content);
        PublishedJson published = TestMesh.publishCapsule(mesh.node(1), content, "killed-fetch");
        String id = published.capsule().capsuleId();
        mesh.awaitEverywhere(id, published.receipt().receiptId());

        String transfer = fetcher.client()
                .send(CapsuleApi.fetch(id, FetchOptions.DEFAULT))
                .transferId();
        await("a part has been stored")
                .atMost(TestMesh.LIMIT)
                .until(() ->
                        fetcher.client().send(CapsuleApi.transfer(transfer)).readableBytes() > 500_000);
        fetcher.process().kill();
        loseFirstBytes(fetcher, id);

        fetcher.start();
        fetcher.awaitReady();
        await("the resumed fetch is done")
                .atMost(TestMesh.LIMIT)
                .ignoreException(LayerUnavailable.class)
                .until(() -> fetcher.client()
                        .send(CapsuleApi.transfer(transfer))
                        .state()
                        .equals("done"));
        fetcher.process().kill();

        fetcher.start();
        fetcher.awaitReady();
        assertThat(fetcher.client().send(CapsuleApi.show(id)).held()).isTrue();
        assertThat(Hashes.sha256(TestMesh.content(fetcher, id))).isEqualTo(Hashes.sha256(content));
    }

    private static void loseFirstBytes(TestNode node, String capsuleId) throws IOException {
        Path file = node.folder().resolve("state/content", capsuleId.substring(0, 2), capsuleId);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            assertThat(channel.write(ByteBuffer.allocate(300_000), 0)).isEqualTo(300_000);
        }
    }

    /** The killed nodes' mesh serves once more; afterwards one of its nodes is an outcast. */
    @Test
    @Order(3)
    void whoSaysTwoThingsInOneSlotIsConvictedByEveryOtherNode(@TempDir Path work) throws Exception {
        mesh.awaitLinked();
        TestNode offender = mesh.node(NODES);
        List<TestNode> honest = mesh.nodes().subList(0, NODES - 1);
        DoubleSignaller key = DoubleSignaller.as(offender, mesh.nodes(), work);
        await("all prove with the ring of all")
                .atMost(TestMesh.LIMIT)
                .until(() -> mesh.nodes().stream().allMatch(node -> rings(node).contains(key.ringRoot())));
        for (TestNode node : honest) {
            assertThat(verdict(node, offender)).isNotEqualTo("distrusted");
        }
        // Before the mesh began, so that the offender's node has not used the slot itself.
        long cycle = offender.client().send(NodeApi.status()).cycle() - 50;

        String first = bring(mesh.node(1), key.receipt(cycle, 0, "01"));
        mesh.awaitReceipt(first);
        bring(mesh.node(2), key.receipt(cycle, 0, "02"));

        for (TestNode node : honest) {
            await("node " + node.number() + " convicts")
                    .atMost(TestMesh.LIMIT)
                    .until(() -> verdict(node, offender).equals("distrusted"));
            ExplanationJson why = node.client().send(TrustApi.explain(TestMesh.address(offender)));
            System.out.println("node " + node.number() + ": " + why);
            assertThat(why.score()).isZero();
            assertThat(why.reasons().toString()).contains("double-signalled");
            await("node " + node.number() + " has the record by gossip")
                    .atMost(TestMesh.LIMIT)
                    .until(() ->
                            new Figures(node.client()).value("mesh_gossip_items_accepted_total", "kind=\"slashing\"")
                                    > 0);
        }
    }

    /** @return the receipt's id, or nothing where it lost the slot to the other one */
    private static String bring(TestNode node, String encoded) {

        try {
            return node.client().send(ReceiptApi.importReceipt(encoded)).receiptId();
        } catch (CtlFailure refusal) {
            assertThat(refusal.getMessage()).contains("slot");
            return "";
        }
    }

    private static Set<String> rings(TestNode node) {
        Set<String> roots = new HashSet<>();
        node.client().send(TrustApi.rings()).items().forEach(ring -> roots.add(ring.root()));
        return roots;
    }

    private static String verdict(TestNode node, TestNode subject) {
        return node.client().send(TrustApi.explain(TestMesh.address(subject))).verdict();
    }

    private static boolean isHeld(Acknowledged one) throws IOException {
        CapsuleJson capsule = one.node().client().send(CapsuleApi.show(one.capsuleId()));
        assertThat(capsule.held()).as(one.toString()).isTrue();
        assertThat(one.node().client().send(ReceiptApi.show(one.receiptId())).capsuleId())
                .isEqualTo(one.capsuleId());
        assertThat(Hashes.sha256(TestMesh.content(one.node(), one.capsuleId())))
                .as(one.toString())
                .isEqualTo(one.hash());
        return true;
    }

    /** The victim publishes without a pause, so that the signal meets a publication under way. */
    private void killWhileAllPublish(TestNode victim, int afterMillis) throws Exception {
        await("a publication to lose").atMost(TestMesh.LIMIT).until(() -> publish(victim));
        AtomicBoolean over = new AtomicBoolean();
        List<Future<?>> publishers = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (TestNode node : mesh.nodes()) {
                publishers.add(threads.submit(() -> {
                    while (!over.get()) {
                        publish(node);
                        TimeUnit.MILLISECONDS.sleep(node == victim ? 0 : PUBLISH_PAUSE_MILLIS);
                    }
                    return null;
                }));
            }
            try {
                TimeUnit.MILLISECONDS.sleep(afterMillis);
                victim.process().kill();
            } finally {
                over.set(true);
            }
        }
        for (Future<?> publisher : publishers) {
            publisher.get();
        }
    }

    private void restartUnderLoad(TestNode victim, int backlog) throws IOException {
        int atKill = acknowledged.size();
        othersPublishUntil("has missed " + backlog, victim, () -> acknowledged.size() >= atKill + backlog);
        victim.start();
        othersPublishUntil("publishes as early as it can", victim, () -> publish(victim));
        othersPublishUntil("is back", victim, victim::isReady);
    }

    /** In turn, so that the load follows the machine's speed and cannot starve the node that starts. */
    private void othersPublishUntil(String what, TestNode victim, Callable<Boolean> condition) {
        await("node " + victim.number() + " " + what).atMost(TestMesh.LIMIT).until(() -> {
            mesh.nodes().stream().filter(node -> node != victim).forEach(this::publish);
            return condition.call();
        });
    }

    /** Whether the node acknowledged it; otherwise it does not count. */
    private boolean publish(TestNode node) {
        int number = publications.incrementAndGet();
        Random random = new Random(SEED + number);
        byte[] bytes = new byte[1 + random.nextInt(MAX_CAPSULE_BYTES)];
        random.nextBytes(bytes);
        try {
            PublishedJson answer = TestMesh.publishCapsule(node, bytes, "kill-" + node.number() + "-" + number);
            acknowledged.add(new Acknowledged(
                    node, answer.capsule().capsuleId(), answer.receipt().receiptId(), Hashes.sha256(bytes)));
            return true;
        } catch (CtlFailure e) {
            return false;
        }
    }
}
