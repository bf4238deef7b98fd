package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.MeshCtl;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.realm.RealmKeys;

/** Node 1 publishes. The other nodes are a site that is off while it does, and node 1 is off when they return. */
class ReleaseFileIT {

    private static final String APP = "stable.app";
    private static final Path PROVED = Path.of("../examples/proof/sample");

    @TempDir
    Path work;

    private Optional<Process> jobs = Optional.empty();

    @AfterEach
    void stopJobs() throws IOException, InterruptedException {
        if (jobs.isPresent()) {
            jobs.get().destroyForcibly().waitFor();
            System.out.println(Files.readString(at("jobs.log")));
        }
    }

    @Test
    void aMemberWithoutTheLinkBringsAnApprovedReleaseToItsNeighboursKeptFolder() throws IOException {
        Files.writeString(at("realm.key"), RealmKeys.generate(new SecureRandom()));
        Stream.of("a", "b").forEach(it -> offline("approval", "key", at(it)));
        String policy = offline("approval", "policy", "--threshold", 2, at("a.pub"), at("b.pub"), "-o", at("policy"));
        try (TestMesh mesh = TestMesh.of(3)
                .settings("--mesh.realm-key-file=" + at("realm.key"))
                .start()) {
            TestNode publisher = mesh.node(1);
            TestNode receiver = mesh.node(2);
            TestNode device = mesh.node(3);
            mesh.awaitLinked();
            publishApproved(publisher, "one").done();
            device.mesh("name", "add", "app", link(publisher)).done();
            device.mesh(
                            "follow",
                            APP,
                            "-o",
                            at("app"),
                            "--atomic",
                            "--report",
                            "--listed",
                            "--keep",
                            "--require",
                            policy)
                    .done();

            Stream.of(receiver, device).forEach(TestNode::stop);
            publishApproved(publisher, "the second secret");
            assertThat(publisher.mesh("broadcast", APP, "--to", at("card")).done())
                    .contains("members of this mesh");
            assertThat(Files.readString(at("card"), ISO_8859_1))
                    .doesNotContain("second secret", "index.html", "stable");
            publisher.stop();
            receiver.restart();
            device.restart();
            awaitLink(device);
            // A node in this JVM starts no process for its jobs, so the test does.
            jobs = Optional.of(new ProcessBuilder("../mesh", "run-jobs", "--data=" + device.folder())
                    .redirectErrorStream(true)
                    .redirectOutput(at("jobs.log").toFile())
                    .start());
            await().atMost(TestMesh.LIMIT)
                    .until(() -> device.client()
                            .sendIfFound(FollowApi.show(APP))
                            .filter(it -> it.running() != null)
                            .isPresent());

            assertThat(receiver.mesh("receive", at("card")).done())
                    .contains("received the label stable", "with approvals", "no follow", "offers the release");
            awaitText(at("app/index.html"), "the second secret");
            device.client().send(FollowApi.check(APP));
        }
    }

    @Test
    void aPrivateReleaseAndItsUndoArriveAndBadFilesChangeNothing() throws IOException {
        try (TestMesh mesh = TestMesh.of(3).stopped()) {
            TestNode publisher = mesh.node(1);
            TestNode receiver = mesh.node(2);
            TestNode neighbour = mesh.node(3);
            publisher.restart();
            publish(publisher, build("one"));
            String link = link(publisher);
            String first = write(publisher, "first");
            Path large = build("two");
            Files.write(large.resolve("noise"), noise(200_000));
            publish(publisher, large);
            String second = write(publisher, "second");
            publish(publisher, build("three"));
            String third = write(publisher, "third");
            publisher.mesh("rollout", "undo", APP, "--to", first);
            assertThat(write(publisher, "undo")).isEqualTo(first);
            publisher.stop();

            neighbour.restart();
            neighbour.mesh("name", "add", "app", link).done();
            neighbour.mesh("receive", at("first")).done();
            neighbour.mesh("seed", APP, "--follow").done();
            neighbour.stop();

            receiver.restart();
            assertThat(receiver.mesh("receive", at("second")).refused()).contains("lacks the link");
            receiver.mesh("name", "add", "app", link).done();
            refuseDamage(receiver, Files.readAllBytes(at("second")), second);

            // The receiver is alone, and then restarts before its neighbour returns.
            receiver.mesh("receive", at("second")).done();
            receiver.mesh("seed", APP, "--follow").done();
            receiver.restart();
            neighbour.restart();
            awaitRunning(second, receiver, neighbour);
            assertThat(receiver.mesh("receive", at("second")).done()).contains("already had");

            receiver.meshWithInput(Files.readAllBytes(at("third")), "receive", "-")
                    .done();
            awaitRunning(third, receiver, neighbour);
            for (TestNode node : List.of(receiver, neighbour)) {
                assertThat(node.mesh("receive", at("second")).refused())
                        .contains("The file is old", "Nothing was changed");
            }
            assertThat(receiver.client().send(CapsuleApi.show(second)).owners())
                    .noneMatch(it -> it.startsWith("file:"));

            receiver.mesh("receive", at("undo")).done();
            awaitRunning(first, receiver, neighbour);
            assertThat(receiver.mesh("receive", at("third")).refused()).contains("The file is old");
            // This file has an earlier head, but the label names its release again.
            receiver.mesh("receive", at("first")).done();
            awaitRunning(first, receiver);
        }
    }

    private void refuseDamage(TestNode node, byte[] file, String capsule) throws IOException {
        byte[] cut = Arrays.copyOf(file, file.length - 1);
        byte[] altered = file.clone();
        altered[file.length - 100] ^= 1;
        assertThat(node.mesh("receive", Files.write(at("bad"), cut)).refused()).contains("cut off after");
        assertThat(node.meshWithInput(cut, "receive", "-").refused()).contains("cut off after");
        assertThat(node.mesh("receive", Files.write(at("bad"), altered)).refused())
                .contains("altered");
        assertThat(node.meshWithInput(Arrays.copyOf(file, file.length + 1), "receive", "-")
                        .refused())
                .contains("after its end");
        assertThat(node.client().sendIfFound(CapsuleApi.show(capsule))).isEmpty();
        // An older file is still taken, so the node has not learned the head either.
        node.mesh("receive", at("first")).done();
    }

    @Test
    void aLoneNodeInstallsUnderItsRequirementAndKeepsAHiddenFollowHidden() throws IOException {
        try (TestMesh mesh = TestMesh.of(2).stopped()) {
            TestNode publisher = mesh.node(1);
            TestNode device = mesh.node(2);
            publisher.restart();
            Path key = PROVED.resolve("verification_key.json");
            String proof = offline("proof", "id", key, "--hash-inputs", "1,2");
            publish(
                    publisher,
                    PROVED.resolve("payload.txt"),
                    "--public",
                    "--proof",
                    PROVED.resolve("proof.json"),
                    "--key",
                    key,
                    "--inputs",
                    PROVED.resolve("public.json"),
                    "--hash-inputs",
                    "1,2");
            write(publisher, "proved");
            publish(publisher, Files.writeString(at("payload.txt"), "unproved"), "--public");
            String unproved = write(publisher, "unproved");
            String link = link(publisher);
            String large = TestMesh.publishCapsule(publisher, noise(ObjectHead.MAX_LENGTH + 1), "large")
                    .capsule()
                    .capsuleId();
            assertThat(publisher
                            .mesh("broadcast", large, "--to", at("large"), "--extra", 5)
                            .refused())
                    .contains("8 MiB");
            assertThat(publisher.mesh("broadcast", large, "--to", at("large")).done())
                    .contains("anybody who gets");
            assertThat(publisher
                            .mesh("broadcast", "canary.app", "--to", at("none"))
                            .refused())
                    .contains("names no capsule");
            assertThat(at("none")).doesNotExist();
            publisher.stop();

            device.restart("--mesh.gateway.follows=start " + APP + " link=" + link + " require=" + proof);
            device.mesh("name", "add", "app", link).done();
            device.mesh("receive", at("proved")).done();
            Object[] follow = {"follow", APP, "-o", at("report"), "--once", "--require", proof};
            device.mesh(follow).done();

            assertThat(device.mesh("receive", at("unproved")).done()).contains("does not offer", "--listed");
            assertThat(device.client().send(CapsuleApi.show(unproved))).matches(it -> it.held() && !it.offered());
            assertThat(device.mesh(follow).status()).isEqualTo(ExitCode.UNPROVEN);
            device.mesh("receive", at("unproved"), "--listed").done();
            assertThat(device.client().send(CapsuleApi.show(unproved)).offered())
                    .isTrue();

            device.mesh("receive", at("large")).done();
            assertThat(device.client().send(CapsuleApi.show(large)).owners()).containsExactly("operator");
        }
    }

    private Path at(String name) {
        return work.resolve(name);
    }

    private Path build(String text) throws IOException {
        return Files.writeString(
                        Files.createDirectories(at("builds").resolve(text)).resolve("index.html"), text)
                .getParent();
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    /** While the site is off, the command moves the label but reports that no other node has it. */
    private static Typed publish(TestNode node, Path content, Object... words) {
        Typed typed = node.mesh(
                Stream.concat(Stream.of("capsule", "publish", content, "--as", APP, "--allow-shrink"), Stream.of(words))
                        .toArray());
        assertThat(typed.status()).as(typed.err()).isIn(ExitCode.OK, ExitCode.TRY_LATER);
        return typed;
    }

    private Typed publishApproved(TestNode node, String text) throws IOException {
        Path build = build(text);
        node.mesh("approval", "request", build, "--as", APP, "--policy", at("policy"), "-o", at("request"))
                .done();
        Stream.of("a", "b")
                .forEach(
                        it -> offline("approval", "sign", at("request"), build, "--key", at(it), "-o", at(it + ".ok")));
        return publish(node, build, "--approval", at("a.ok"), "--approval", at("b.ok"));
    }

    private static String offline(Object... words) {
        return StandardStreams.capture(
                        () -> MeshCtl.run(Stream.of(words).map(String::valueOf).toArray(String[]::new)))
                .done()
                .strip();
    }

    private static String link(TestNode publisher) {
        return publisher.client().send(ZoneApi.find("app")).link();
    }

    /** Writes the label's file, and returns the id of its release. */
    private String write(TestNode publisher, String name) {
        publisher.mesh("broadcast", APP, "--to", at(name)).done();
        return publisher
                .client()
                .send(RolloutApi.history(APP))
                .revisions()
                .getLast()
                .capsuleId();
    }

    private static void awaitLink(TestNode node) {
        await().atMost(TestMesh.LIMIT)
                .until(() -> node.client().list(PeerApi.list()).anyMatch(PeerJson::linked));
    }

    private static void awaitText(Path file, String text) {
        await().atMost(TestMesh.LIMIT).untilAsserted(() -> assertThat(file).hasContent(text));
    }

    private static void awaitRunning(String capsule, TestNode... nodes) {
        for (TestNode node : nodes) {
            await().atMost(TestMesh.LIMIT)
                    .untilAsserted(() -> assertThat(node.client().send(FollowApi.show(APP)))
                            .matches(it -> it.running() != null
                                    && it.running().capsuleId().equals(capsule)));
        }
    }
}
