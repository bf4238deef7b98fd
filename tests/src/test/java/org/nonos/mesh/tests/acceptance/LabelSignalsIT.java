package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.follow.CandidateApi;
import org.nonos.mesh.admin.follow.SignalApi;
import org.nonos.mesh.admin.follow.SignalJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.ExitCode;

/** Node 1 publishes and leaves, node 2 seeds, and node 3 hears of the move and installs the release. */
class LabelSignalsIT {

    private static final String SHOP = "stable.shop";

    @TempDir
    Path work;

    @Test
    void aReleaseAndItsSignalOutliveThePublisher() throws Exception {
        try (TestMesh mesh = TestMesh.of(3).start()) {
            mesh.awaitLinked();
            TestNode publisher = mesh.node(1);
            TestNode seed = mesh.node(2);
            TestNode server = mesh.node(3);
            String first = publishTheFirstRelease(publisher, seed);
            String link = publisher.client().send(ZoneApi.find("shop")).link();
            server.mesh("name", "add", "shop", link).done();

            assertInstalls(server, "one");
            assertATimeoutMovesNothing(publisher, first);

            CompletableFuture<SignalJson> signal = CompletableFuture.supplyAsync(
                    () -> Stream.generate(() -> server.client().send(SignalApi.await(SHOP, 0)))
                            .filter(SignalJson::moved)
                            .findFirst()
                            .orElseThrow(),
                    Thread::startVirtualThread);
            seed.mesh("seed", SHOP, "--follow").done();
            assertThat(signal).isNotDone();
            String third = publish(publisher, "three").id();
            publisher.stop();

            assertThat(seed.client().send(CapsuleApi.show(third)).offered()).isTrue();
            assertThat(signal).succeedsWithin(TestMesh.LIMIT);
            assertInstalls(server, "three");
            assertThat(server.client().list(CapsuleApi.list()))
                    .as("signals are not listed")
                    .extracting(CapsuleJson::capsuleId)
                    .containsOnly(first, third);
        }
    }

    private void assertATimeoutMovesNothing(TestNode publisher, String current) throws IOException {
        Typed unseeded = publish(publisher, "two", "--timeout", "1s");
        assertThat(unseeded.status()).isEqualTo(ExitCode.TRY_LATER);
        assertThat(unseeded.err()).contains("has not moved", "mesh seed stable.shop --follow");
        assertThat(publisher.client().send(ZoneApi.find("shop")).labels()).containsEntry("stable", current);
        assertThatThrownBy(() -> publisher.client().send(CandidateApi.propose("canary.shop", current)))
                .hasMessageContaining("not uploaded for canary.shop");
    }

    /** The wait creates the zone, so that a seed can follow the label before it names anything. */
    private String publishTheFirstRelease(TestNode publisher, TestNode seed) throws Exception {
        FutureTask<Typed> command = new FutureTask<>(() -> publish(publisher, "one"));
        Thread.ofPlatform().start(command);
        String link = await().atMost(TestMesh.LIMIT)
                .until(() -> publisher.client().sendIfFound(ZoneApi.find("shop")), Optional::isPresent)
                .orElseThrow()
                .link();
        assertThat(command).isNotDone();
        seed.mesh("name", "add", "shop", link).done();
        seed.mesh("seed", SHOP, "--follow").done();
        assertThat(command.get(TestMesh.LIMIT.toSeconds(), TimeUnit.SECONDS).status())
                .isZero();
        assertThat(command.get().err()).contains("mesh name add shop 'mesh:", "has the whole release");
        seed.mesh("seed", SHOP, "--follow").done();
        seed.mesh("seed", command.get().id()).done();
        seed.mesh("capsule", "stop", SHOP).done();
        return command.get().id();
    }

    private Typed publish(TestNode publisher, String text, Object... options) throws IOException {
        Path build = Files.createDirectories(work.resolve("build"));
        Files.writeString(build.resolve("version"), text);
        return publisher.mesh(
                Stream.concat(Stream.of("capsule", "publish", build, "--as", SHOP, "--wait"), Stream.of(options))
                        .toArray());
    }

    private void assertInstalls(TestNode server, String text) {
        server.mesh("follow", SHOP, "-o", work.resolve("live"), "--once").done();
        assertThat(work.resolve("live/version")).hasContent(text);
    }
}
