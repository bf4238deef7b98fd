package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.zone.ZoneApi;

/** Node 1 publishes, and a listed folder on node 2 follows. */
class QuickReleaseIT {

    private static final String LABEL = "stable.shop";

    @TempDir
    Path work;

    private TestNode publisher;
    private Path build;

    @Test
    void aListedFolderFollowsEveryKindOfMoveAndServesOtherNodes() throws Exception {
        build = Files.createDirectories(work.resolve("build"));
        Files.writeString(
                build.resolve("library.so"),
                new Random(1).ints(200_000).mapToObj(Integer::toString).collect(Collectors.joining("\n")));
        try (TestMesh mesh = TestMesh.of(3).start()) {
            mesh.awaitLinked();
            publisher = mesh.node(1);
            publish("1").done();
            Process follower = follow(mesh.node(2));
            try {
                assertRuns("1");
                theCompressedCopyFollowsASmallUpdate();
                String withoutPatches = publish("3", "--no-patches").id();
                assertRuns("3");
                aLostBaseIsReplacedByAWholeUpload(withoutPatches);
                assertThat(publish("5", "--wait", "--timeout", "2min").toString())
                        .contains("has the whole release and serves it");
                assertRuns("5");
                publisher.mesh("rollout", "undo", LABEL).done();
                assertRuns("4");
                aRollbackRepairsTheFolderToWhichItReturns();

                String last = publish("6").id();
                assertRuns("6");
                publisher.mesh("capsule", "remove", "--force", last).done();
                mesh.node(3)
                        .mesh(
                                "name",
                                "add",
                                "shop",
                                publisher.client().send(ZoneApi.show("shop")).link())
                        .done();
                mesh.node(3).mesh("get", LABEL, "-o", work.resolve("copy")).done();
                assertThat(work.resolve("copy/version")).hasContent("6");
            } finally {
                follower.destroyForcibly().waitFor();
                System.out.println(Files.readString(work.resolve("log")));
            }
        }
    }

    private void theCompressedCopyFollowsASmallUpdate() throws IOException {
        Typed published = publish("2");
        assertThat(published.toString()).contains("a first download at most").doesNotContain("all files are sent");
        assertRuns("2");
        await().atMost(TestMesh.LIMIT)
                .until(() -> publisher.client().send(RolloutApi.history(LABEL)).revisions().stream()
                        .allMatch(
                                it -> it.cost().firstDownloadBytes() < it.cost().unpatchedBytes()));
    }

    /** The hook of the bad release deletes a file in every release's folder, and then fails. */
    private void aRollbackRepairsTheFolderToWhichItReturns() throws IOException {
        publish("bad").done();
        assertThat(publisher
                        .mesh("rollout", "status", LABEL, "--wait", "--timeout", "2min")
                        .status())
                .isEqualTo(1);
        assertThat(work.resolve("shop/version")).hasContent("4");
        assertThat(work.resolve("shop/library.so")).hasSameBinaryContentAs(build.resolve("library.so"));
    }

    private void aLostBaseIsReplacedByAWholeUpload(String base) throws IOException {
        publisher.mesh("capsule", "remove", "--force", base).done();
        assertThat(publish("4").toString()).contains("all files are sent");
        assertRuns("4");
    }

    private Typed publish(String version, String... options) throws IOException {
        Files.writeString(build.resolve("version"), version);
        return publisher.mesh(Stream.concat(Stream.of("capsule", "publish", build, "--as", LABEL), Stream.of(options))
                .toArray());
    }

    private void assertRuns(String version) {
        publisher
                .mesh("rollout", "status", LABEL, "--wait", "--timeout", "2min")
                .done();
        assertThat(work.resolve("shop/version")).hasContent(version);
        assertThat(work.resolve("shop/library.so")).hasSameBinaryContentAs(build.resolve("library.so"));
    }

    private Process follow(TestNode node) throws IOException {
        node.mesh(
                        "name",
                        "add",
                        "shop",
                        publisher.client().send(ZoneApi.show("shop")).link())
                .done();
        return new ProcessBuilder(
                        "../mesh",
                        "follow",
                        LABEL,
                        "--data=" + node.folder(),
                        "--url=" + node.client().url(),
                        "--token-file=" + node.folder().resolve("gateway/admin-token"),
                        "--output=" + work.resolve("shop"),
                        "--atomic",
                        "--report",
                        "--listed",
                        "--exec=! grep -q bad '%s/version' || { rm '%<s'.releases/*/library.so; exit 1; }"
                                .formatted(work.resolve("shop")))
                .redirectErrorStream(true)
                .redirectOutput(work.resolve("log").toFile())
                .start();
    }
}
