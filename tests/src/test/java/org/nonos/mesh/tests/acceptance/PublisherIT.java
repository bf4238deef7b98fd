package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.rollout.NewReleaseJson;
import org.nonos.mesh.admin.rollout.ReleaseCostJson;
import org.nonos.mesh.admin.rollout.RevisionJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.TransferShape;

/** Node 1 publishes and is told how its labels really stand. Node 2 is its only peer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PublisherIT {

    @TempDir
    Path work;

    private TestMesh mesh;
    private TestNode publisher;
    private TestNode peer;

    @BeforeAll
    void start() throws IOException {
        mesh = TestMesh.of(2)
                .settings("--mesh.state.storage.quota-bytes=6000000")
                .start();
        publisher = mesh.node(1);
        peer = mesh.node(2);
    }

    @BeforeEach
    void awaitLinks() {
        mesh.awaitLinked();
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    private Typed publish(String text, String label, String... more) throws IOException {
        Path site = Files.createDirectories(work.resolve("site"));
        Files.writeString(site.resolve("index.html"), text);
        return publisher.mesh(Stream.concat(Stream.of("capsule", "publish", site, "--as", label), Stream.of(more))
                .toArray());
    }

    private ZoneJson zone(String name) {
        return publisher.client().send(ZoneApi.show(name));
    }

    @Test
    void aNewZoneIsAnnouncedAndItsLabelKeepsTheCapsule() throws IOException {
        Typed created = publish("one", "stable.shop");
        String first = created.id();
        assertThat(created.err()).contains("the zone shop is new", "without this node, the label lasts until");
        assertThat(publisher.mesh("capsule", "remove", first).refused()).contains("stable.shop");

        Typed updated = publish("two", "stable.shop", "--json");
        assertThat(updated.done()).containsPattern("\"zoneCreated\" ?: false");
        assertThat(updated.err()).doesNotContain("is new");
        publisher.mesh("capsule", "remove", first).done();

        String second = zone("shop").labels().get("stable");
        assertThat(publisher
                        .mesh("zone", "set", "shpo", "stable", second, "--json")
                        .done())
                .containsPattern("\"created\" ?: true");
        assertThat(publisher.mesh("zone", "show", "shop").done()).contains("without this node");
        assertThat(zone("shop").labelHolders()).containsEntry("stable", "here");

        publisher.mesh("zone", "unset", "shop", "stable").done();
        assertThat(publisher.mesh("capsule", "remove", second).refused()).contains("stable.shpo");
        publisher.mesh("withdraw", "shpo").done();
        publisher.mesh("capsule", "remove", second).done();
    }

    @Test
    void releasesAreListedTakenBackPromotedAndPruned() throws IOException {
        String first = publish("first", "stable.past", "--retain", "2").id();
        String second =
                publish("second", "stable.past", "--version-label", "v2").id();
        long usedBytes = publisher.client().send(CapsuleApi.storage()).usedBytes();
        String third = publish("third", "stable.past").id();
        Typed repeated = publish("third", "stable.past");
        assertThat(repeated.id()).isEqualTo(third);
        assertThat(repeated.out()).containsPattern("receipt  [0-9a-f]{64}");
        assertThat(publisher.client().send(CapsuleApi.storage()).usedBytes()).isEqualTo(usedBytes);

        assertThat(publisher.mesh("rollout", "undo", "stable.past").done()).contains("(v2), as revision 4");
        assertThat(publisher
                        .mesh("rollout", "undo", "stable.past", "--to-revision", "1")
                        .refused())
                .contains("--allow-missing");
        assertThat(publisher.mesh("rollout", "history", "stable.past").done())
                .containsPattern(Sizes.brief(first) + " .* no +- +publish")
                .containsPattern("4 \\(current\\) .* UTC +v2 +" + Sizes.brief(second) + " .* yes +- +undo to 2")
                .contains("last 2 releases");

        publisher.mesh("rollout", "promote", "stable.past", "old.past").done();
        publisher.mesh("zone", "set", "past", "new", Sizes.brief(third)).done();
        assertThat(zone("past").labels()).isEqualTo(Map.of("stable", second, "old", second, "new", third));
        assertThat(publisher.mesh("capsule", "remove", Sizes.brief(third)).refused())
                .contains("new.past");
    }

    @Test
    void aFullPublisherGoesOnOnceItsLabelRetainsFewerReleases() throws IOException {
        Files.write(Files.createDirectory(work.resolve("site")).resolve("large"), new byte[2_100_000]);
        publish("one", "stable.full").done();
        publish("two", "stable.full").done();
        assertThat(publish("three", "stable.full").refused()).contains("quota", "--retain");

        publish("three", "stable.full", "--retain", "2").done();
        publish("four", "stable.full").done();
        assertThat(publisher.client().send(RolloutApi.history("stable.full")).revisions())
                .map(RevisionJson::held)
                .containsExactly(false, false, true, true);
    }

    @Test
    void eachMovePublishesItsPatchesAndSaysWhatTheySave() throws IOException {
        String text = hexText();
        String first = publish(text, "stable.lean", "--retain", "2").id();
        Typed updated = publish("changed" + text, "stable.lean");

        assertThat(updated.err()).contains("the update costs each follower " + Sizes.bytes(TransferShape.ANSWER_BYTES));
        // The compressed copy for first downloads follows after the move.
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(publisher
                                .client()
                                .send(RolloutApi.history("stable.lean"))
                                .revisions()
                                .getLast()
                                .cost())
                        .isEqualTo(new ReleaseCostJson(
                                TransferShape.ANSWER_BYTES,
                                2L * TransferShape.ANSWER_BYTES,
                                4L * TransferShape.ANSWER_BYTES)));
        String second = updated.id();
        assertThat(patchesTo(first)).isEmpty();
        assertThat(patchesTo(second)).containsExactlyInAnyOrder("patch-none", "patch-" + first);
        assertThat(publisher.mesh("capsule", "list").done()).doesNotContain("patch-");
        assertThat(publisher.mesh("capsule", "list", "--patches").done()).contains("patch-none");
        assertThat(publisher.client().send(CapsuleApi.list().page(1, "")).total())
                .isEqualTo(TestMesh.capsuleIds(publisher).size());

        String third = publish("again" + text, "canary.lean", "--no-patches").id();
        assertThat(patchesTo(third)).isEmpty();
        publisher
                .mesh("rollout", "promote", "canary.lean", "stable.lean", "--retain", "1")
                .done();
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(
                        () -> assertThat(patchesTo(third)).containsExactlyInAnyOrder("patch-none", "patch-" + second));
        assertThat(patchesTo(second)).isEmpty();
        assertThat(publish("again" + text, "stable.lean", "--json").done())
                .containsPattern("\"updateBytes\" ?: " + TransferShape.ANSWER_BYTES);
        publisher.mesh("withdraw", "lean").done();
        publisher.mesh("capsule", "remove", third).done();
        assertThat(patchesTo(third)).isEmpty();
    }

    private List<String> patchesTo(String target) {
        return publisher
                .client()
                .list(CapsuleApi.patches())
                .filter(it -> it.held() && it.version().equals(target))
                .map(CapsuleJson::name)
                .toList();
    }

    /** Returns four chunks of text that compress to two. */
    private static String hexText() {
        byte[] bytes = new byte[100_000];
        new Random(1).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Test
    void theSameBytesWithAProofAreANewRelease() throws IOException {
        Path file = Files.writeString(work.resolve("report"), "approved");
        TrapdoorKey key = TrapdoorKey.fromSeed(1);
        Bytes32 hash = Hashes.sha256(Files.readAllBytes(file));
        String plain = publisher
                .mesh("capsule", "publish", file, "--as", "stable.proved")
                .id();

        Typed proved = publisher.mesh(
                "capsule",
                "publish",
                file,
                "--as=stable.proved",
                "--proof=" + Files.writeString(work.resolve("proof"), key.proofJson(hash)),
                "--key=" + Files.writeString(work.resolve("key"), key.keyJson()),
                "--inputs=" + Files.writeString(work.resolve("inputs"), key.inputsJson(hash)),
                "--hash-inputs=1,2");
        assertThat(zone("proved").labels().get("stable")).isEqualTo(proved.id()).isNotEqualTo(plain);
    }

    @Test
    void mistakesStopBeforeTheLabelMoves() throws IOException {
        Path site = Files.createDirectory(work.resolve("site"));
        Files.write(site.resolve("a.js"), new byte[600_000]);
        Files.writeString(site.resolve("b.js"), "b");
        String slow = publisher
                .client()
                .send(RolloutApi.upload(
                        "stable.safe", HttpRequest.BodyPublishers.ofString("slow"), "slow", "1", 4, null, null))
                .capsule()
                .capsuleId();
        String whole = publish("whole", "stable.safe").id();
        Path empty = Files.createDirectory(work.resolve("empty"));

        assertThatThrownBy(() -> publisher
                        .client()
                        .send(RolloutApi.release("stable.safe", new NewReleaseJson(slow, null, true, null))))
                .hasMessageContaining("--allow-older");
        assertThat(publish("part", "stable.safe", "--exclude", "*.js", "--version-label", "broken")
                        .refused())
                .contains("only 1 file where the current one has 3", "--allow-shrink");
        assertThat(publisher.mesh("capsule", "list").done()).doesNotContain("broken");
        assertThat(publisher
                        .mesh(
                                "zone",
                                "set",
                                "safe",
                                "stable",
                                publisher.mesh("capsule", "publish", empty).id())
                        .refused())
                .contains("no files");
        assertThat(publisher
                        .mesh("zone", "set", "safe", "stable", "1".repeat(64))
                        .refused())
                .contains("--allow-missing");
        assertThat(zone("safe").labels()).containsEntry("stable", whole);

        publisher
                .mesh("capsule", "publish", empty, "--as", "stable.safe", "--allow-shrink")
                .done();
    }

    @Test
    void theFollowersOwnBrowserGetsOnlyWhatItsFollowHasAccepted() throws IOException {
        publish("accepted", "stable.seen").done();
        peer.mesh("name", "add", "seen", zone("seen").link()).done();
        peer.mesh("capsule", "start", "stable.seen", "--follow", "--delay", "1d")
                .done();
        publish("still delayed", "stable.seen").done();

        SiteVisitor visitor = new SiteVisitor(peer);
        assertThat(visitor.curl(visitor.open("stable.seen"))).isEqualTo("accepted");
        assertThat(visitor.curl("http://stable.seen.mesh/")).isEqualTo("accepted");

        peer.mesh("capsule", "stop", "stable.seen").done();
        assertThat(visitor.curl("http://stable.seen.mesh/")).isEqualTo("still delayed");
    }

    @Test
    void changesThatReachNobodyEndWithStatus75AndArriveLater() throws IOException {
        String first = publish("good", "stable.cut").id();
        publisher.mesh("zone", "set", "cut", "canary", first).done();
        String link = zone("cut").link();
        peer.stop();
        try {
            await().until(() -> publisher.client().send(NodeApi.status()).links() == 0);
            Typed published = publish("bad", "stable.cut");
            assertThat(published.out()).contains(zone("cut").labels().get("stable"));
            assertThat(published.err()).contains(link);
            assertThat(List.of(
                            published,
                            publisher.mesh("zone", "set", "cut", "stable", first),
                            publisher.mesh("zone", "unset", "cut", "canary")))
                    .allSatisfy(it -> {
                        assertThat(it.status()).as(it.toString()).isEqualTo(ExitCode.TRY_LATER);
                        assertThat(it.err()).contains("no other node has", "keeps trying");
                    });
            assertThat(zone("cut").undelivered()).isTrue();
            assertThat(publisher.mesh("status").out()).contains("No other node has the newest labels");
        } finally {
            peer.restart();
        }

        await().atMost(TestMesh.LIMIT).until(() -> zone("cut").warnings().isEmpty());
        assertThat(zone("cut").undelivered()).isFalse();
        publisher.mesh("zone", "renew", "cut").done();
    }

    @Test
    void theFirstReleaseOfANodeWithoutAMeshSucceedsWithAWarning() throws IOException {
        Path file = Files.writeString(work.resolve("alone.txt"), "the first release");
        try (TestMesh alone = TestMesh.of(1).start()) {
            Typed published = alone.node(1).mesh("capsule", "publish", file, "--as", "stable.alone");
            Typed set = alone.node(1).mesh("zone", "set", "alone", "canary", published.id());
            assertThat(List.of(published, set)).allSatisfy(it -> {
                assertThat(it.status()).as(it.toString()).isZero();
                assertThat(it.err()).contains("knows no other node yet");
            });
        }
    }

    @Test
    void aLabelWithTheEndingOfApprovalsCanBeAnOrdinaryOne() throws IOException {
        publish("the list of approvals", "stable--approvals.forms").done();
        publish("a form", "stable.forms").done();
        publish("another form", "stable.forms").done();
        assertThat(publisher.client().get("rollouts").toString()).contains("stable--approvals.forms");
    }

    @Test
    void aRestoredPublisherIsToldOfALostCapsuleAndGetsItBackFromAHiddenCopy() throws IOException {
        publish("old", "stable.lost").done();
        publisher.mesh("identity", "export", work.resolve("backup")).done();
        String newest = publish("new", "stable.lost").id();
        peer.mesh("name", "add", "lost", zone("lost").link()).done();
        peer.mesh("capsule", "start", "stable.lost", "--follow").done();
        publisher.stop();
        Files.move(publisher.folder(), work.resolve("lost"));
        publisher.mesh("identity", "import", work.resolve("backup")).done();
        publisher.restart();
        mesh.awaitLinked();

        Typed recovered = await().atMost(TestMesh.LIMIT)
                .until(
                        () -> publisher.mesh("zone", "recover", "lost"),
                        _ -> newest.equals(zone("lost").labels().get("stable")));
        assertThat(publisher.client().send(RolloutApi.history("stable.lost")).revisions())
                .map(RevisionJson::cause)
                .containsExactly("publish", "found");
        assertThat(recovered.err()).contains("warning: lost: this node does not offer", "mesh seed " + newest);
        assertThat(publisher.mesh("status").out()).doesNotContain("no node is known to offer");

        peer.mesh("seed", newest).done();
        publisher.mesh("seed", newest).done();
        assertThat(zone("lost").labelHolders()).containsEntry("stable", "here");
        assertThat(publisher.mesh("capsule", "remove", newest).refused()).contains("stable.lost");
    }
}
