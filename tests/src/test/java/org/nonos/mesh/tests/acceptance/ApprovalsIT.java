package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.MeshCtl;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.file.UnixModes;

/** Node 1 publishes and also plays the thief, node 2 seeds, and node 3 runs a hidden site and a folder. Maintainers have no node. */
class ApprovalsIT {

    private static final String SHOP = "stable.shop";

    @TempDir
    Path work;

    private TestNode publisher;
    private TestNode seed;
    private TestNode server;
    private String policy;

    private TestMesh mesh;

    @BeforeEach
    void start() throws IOException {
        mesh = TestMesh.of(3).start();
        publisher = mesh.node(1);
        seed = mesh.node(2);
        server = mesh.node(3);
        mesh.awaitLinked();
        Stream.of("a", "b", "c", "d").forEach(it -> offline("key", at(it)).done());
        policy = offline("policy", "--threshold", 2, at("a.pub"), at("b.pub"), at("c.pub"), "-o", at("policy"))
                .done()
                .strip();
    }

    @AfterEach
    void stop() {
        mesh.close();
    }

    @Test
    void anApprovedReleaseArrivesAndMistakesPublishNothing() throws IOException {
        releaseAndFollow();
        refuseMistakes();
    }

    @Test
    @Tag("long")
    void serversOutlastAThiefAChangeOfMembersAndThePublisher() throws IOException {
        String first = releaseAndFollow();
        String oldCompanion = companion();
        String second = releaseOneWhoseHookFails();
        withstandTheThief(first, oldCompanion, second);
        changeMembersAndGoBack(first);
        startWithoutThePublisher();
    }

    private String releaseAndFollow() throws IOException {
        Path build = build("one");
        request(build, "--version-label", "v1").done();
        Path copy = Files.createDirectory(at("copy"));
        UnixModes.set(
                Files.setLastModifiedTime(Files.writeString(copy.resolve("index.html"), "one"), FileTime.fromMillis(0)),
                0600);
        Files.writeString(copy.resolve("notes"), "mine");
        assertThat(sign("a", copy).refused())
                .contains("notes is a file of 4 bytes", "missing in the request")
                .doesNotContain("index.html");
        assertThat(sign("a", copy, "--exclude", "notes").done()).contains("v1", "stable", policy);
        sign("b", build).done();
        String first = publish(build).id();

        String link = publisher.client().send(ZoneApi.find("shop")).link();
        List.of(seed, server).forEach(it -> it.mesh("name", "add", "shop", link).done());
        seed.mesh("seed", SHOP, "--follow", "--require", policy).done();
        server.mesh("capsule", "start", SHOP, "--follow", "--require", policy).done();
        follow(server, "app").done();
        follow(publisher, "own").done();
        assertThat(at("app/index.html")).hasContent("one");
        assertThat(server.client().send(CapsuleApi.show(companion())).offered()).isFalse();
        return first;
    }

    private void refuseMistakes() throws IOException {
        Set<String> before = TestMesh.capsuleIds(publisher);
        Path other = build("owe");
        assertThat(publish(other).refused()).contains("other content");
        assertThat(publish(at("one"), "--version-label", 9).refused()).contains("the version \"9\"");
        assertThat(publisher.mesh("capsule", "publish", other, "--as", SHOP).refused())
                .contains("needs approvals");
        assertThat(publisher
                        .mesh(approved("b", "capsule", "publish", at("one"), "--as", SHOP))
                        .refused())
                .contains("counts once");
        assertThat(publisher
                        .mesh(approved("a", "capsule", "publish", at("one"), "--as", "canary.shop"))
                        .refused())
                .contains("for the label stable");
        Files.copy(at("a"), other.resolve("forgotten"));
        assertThat(request(other).refused()).contains("forgotten");
        assertThat(TestMesh.capsuleIds(publisher)).isEqualTo(before);

        assertThat(server.mesh("get", SHOP, "-o", at("got"), "--require", policy)
                        .refused())
                .contains("only to a follow");
        assertThat(follow(server, "app", "--require", "sp1:" + "0".repeat(64)).refused())
                .contains("only requirement");
        assertThat(offline("sign", at("request"), at("one"), "--key", at("a"), "-o", at("a"))
                        .refused())
                .contains("holds something else");
    }

    private String releaseOneWhoseHookFails() throws IOException {
        Path build = build("two");
        request(build, "--version-label", "v2", "--expires", "1d").done();
        Stream.of("a", "b").forEach(it -> sign(it, build).done());
        String second = publish(build, "--wait").id();
        awaitSite("current", second);
        assertThat(server.mesh("status", "--json").out()).contains("GATEWAY-APPROVAL-EXPIRING");

        assertThat(follow(server, "app", "--exec", "grep -q one \"$MESH_OUTPUT/index.html\"")
                        .refused())
                .contains("put back and started again");
        assertThat(at("app/index.html")).hasContent("one");
        follow(server, "app", "--exec", "true", "--retry").done();
        return second;
    }

    private void withstandTheThief(String first, String oldCompanion, String second) throws IOException {
        assertThat(publisher.mesh("rollout", "undo", SHOP).refused())
                .contains("mesh approval request --capsule " + first);
        String link = publisher.client().send(ZoneApi.find("shop")).link();
        setLabel("stable", publisher.mesh("share", at("one")).done().strip());
        assertThat(follow(server, "app").status()).isEqualTo(ExitCode.UNPROVEN);

        setLabel("stable--approvals", oldCompanion);
        setLabel("stable", first);
        server.restart("--mesh.gateway.follows=start " + SHOP + " link=" + link + " require=" + policy);
        awaitSite("failed", second);
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() ->
                        assertThat(follow(server, "app").refused()).contains("older than those of version \"v2\""));
        assertThat(at("app/index.html")).hasContent("two");

        seed.mesh("capsule", "stop", SHOP).done();
        assertThat(seed.mesh("seed", SHOP, "--follow", "--require", policy).refused())
                .contains("older");
        seed.mesh("seed", SHOP, "--follow", "--drop-require").done();
    }

    private void changeMembersAndGoBack(String first) {
        offline(
                        "policy",
                        "--threshold",
                        2,
                        at("b.pub"),
                        at("c.pub"),
                        at("d.pub"),
                        "--previous",
                        at("policy"),
                        "-o",
                        at("proposal"))
                .done();
        Stream.of("a", "b", "d")
                .forEach(it -> offline("sign", at("proposal"), "--key", at(it), "-o", at(it))
                        .done());
        offline("rotate", at("proposal"), at("a.old"), at("b.old"), at("b.new"), at("d.new"), "-o", at("policy"))
                .done();

        request("--capsule", first).done();
        assertThat(sign("a", at("one")).refused()).contains("not a member");
        assertThat(sign("b", at("copy")).refused()).contains("notes is a file").doesNotContain("index.html");
        Stream.of("b", "d").forEach(it -> sign(it, at("one")).done());
        publisher.mesh(approved("d", "rollout", "undo", SHOP, "--to", first)).done();
        awaitSite("current", first);
        assertThat(publisher.mesh("rollout", "history", SHOP).done())
                .contains("2 of 3 members have approved version v1");
    }

    /** The seed requires nothing by now, and the server has deleted its own copies. */
    private void startWithoutThePublisher() throws IOException {
        String companion = companion();
        await().atMost(TestMesh.LIMIT)
                .until(() -> seed.client()
                        .sendIfFound(CapsuleApi.show(companion))
                        .filter(CapsuleJson::offered)
                        .isPresent());
        publisher.stop();
        server.restart();
        await().atMost(TestMesh.LIMIT)
                .until(() -> server.client()
                        .sendIfFound(CapsuleApi.show(companion))
                        .filter(CapsuleJson::held)
                        .isEmpty());
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> follow(server, "late").done());
        assertThat(at("late/index.html")).hasContent("one");
    }

    private Path at(String name) {
        return work.resolve(name);
    }

    private Path build(String text) throws IOException {
        return Files.writeString(Files.createDirectory(at(text)).resolve("index.html"), text)
                .getParent();
    }

    private static Object[] join(List<Object> words, Object... more) {
        return Stream.concat(words.stream(), Stream.of(more)).toArray();
    }

    private Typed offline(Object... words) {
        return StandardStreams.capture(() -> MeshCtl.run(
                Stream.of(join(List.of("approval"), words)).map(String::valueOf).toArray(String[]::new)));
    }

    private Typed request(Object... words) {
        return publisher.mesh(join(
                List.of("approval", "request", "--as", SHOP, "--policy", at("policy"), "-o", at("request")), words));
    }

    private Typed sign(String member, Object... words) {
        return offline(join(List.of("sign", at("request"), "--key", at(member), "-o", at(member + ".ok")), words));
    }

    /** Adds the approvals of this member and of the member b. */
    private Object[] approved(String member, Object... words) {
        return join(List.of(words), "--approval", at(member + ".ok"), "--approval", at("b.ok"));
    }

    private Typed publish(Object... words) {
        return publisher.mesh(approved("a", join(List.of("capsule", "publish", "--as", SHOP), words)));
    }

    private Typed follow(TestNode node, String folder, Object... words) {
        return node.mesh(
                join(List.of("follow", SHOP, "-o", at(folder), "--once", "--atomic", "--require", policy), words));
    }

    private void setLabel(String label, String target) {
        publisher.mesh("zone", "set", "shop", label, target).done();
    }

    private String companion() {
        return publisher.client().send(RolloutApi.history(SHOP)).approval().companionId();
    }

    private void awaitSite(String state, String running) {
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(server.client().send(FollowApi.show(SHOP)))
                        .matches(
                                it -> it.state().equals(state)
                                        && it.running() != null
                                        && it.running().capsuleId().equals(running),
                                state + " at " + running));
    }
}
