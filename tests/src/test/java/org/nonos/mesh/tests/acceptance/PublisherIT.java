package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.ExitCode;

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
        mesh = TestMesh.of(2).start();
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
    void theFollowersOwnBrowserGetsOnlyWhatItsFollowHasAccepted() throws IOException {
        publish("accepted", "stable.seen").done();
        peer.mesh("name", "add", "seen", zone("seen").link()).done();
        peer.mesh("capsule", "start", "stable.seen", "--follow", "--delay", "1d")
                .done();
        String delayed = publish("still delayed", "stable.seen").id();
        // The label can reach the peer before gossip has brought the capsule's manifest.
        await().until(() -> TestMesh.capsuleIds(peer).contains(delayed));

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
        assertThat(recovered.err()).contains("warning: lost: this node does not offer", "mesh seed " + newest);
        assertThat(publisher.mesh("status").out()).doesNotContain("no node is known to offer");

        peer.mesh("seed", newest).done();
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(zone("lost").labelHolders()).containsEntry("stable", "others"));
        publisher.mesh("seed", newest).done();
        assertThat(zone("lost").labelHolders()).containsEntry("stable", "here");
        assertThat(publisher.mesh("capsule", "remove", newest).refused()).contains("stable.lost");
    }
}
