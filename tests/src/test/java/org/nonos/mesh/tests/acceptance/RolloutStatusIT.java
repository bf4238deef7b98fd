package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.follow.ReportApi;
import org.nonos.mesh.admin.follow.RolloutServerJson;
import org.nonos.mesh.admin.follow.RolloutStatusJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.rollout.writer.JobNotice;

/** Node 1 publishes without a mirror. Node 2 is its only peer, and follows as a seed and into a folder. */
class RolloutStatusIT {
    private static final String LABEL = "stable.shop";

    @TempDir
    Path work;

    private TestNode publisher;
    private TestNode server;

    @Test
    void thePublisherSeesWhatHerServersRun() throws IOException {
        try (TestMesh mesh = TestMesh.of(2).start()) {
            mesh.awaitLinked();
            publisher = mesh.node(1);
            server = mesh.node(2);
            publish("one");
            server.mesh(
                            "name",
                            "add",
                            "shop",
                            publisher.client().send(ZoneApi.show("shop")).link())
                    .done();

            nobodyReportsUnasked();
            aSeedAndAFolderReport();
            aRefusalFailsTheWaitUntilItsRepair();

            aFolderThatChangesItsLabelSignsOff();
            retiredServersLeaveTheList();
            aJobThatCannotOpenItsFolderSaysWhy();
        }
    }

    private void nobodyReportsUnasked() {
        assertThat(server.mesh("capsule", "start", LABEL, "--follow", "--report")
                        .refused())
                .contains("hidden site");
        server.mesh("seed", LABEL, "--follow").done();
        Typed status = publisher.mesh("rollout", "status", LABEL, "--wait", "--timeout", "1s");
        assertThat(status.status()).as(status.toString()).isEqualTo(ExitCode.CANNOT_TELL);
        assertThat(status.err()).contains("No server has reported");
    }

    private void aSeedAndAFolderReport() {
        server.mesh("seed", LABEL, "--follow", "--report", "--report-as", "seed-1")
                .done();
        follow("exit 0").done();
        assertThat(awaitRollout().done()).contains("seed-1", "web-1", "(one)", "2 of 2");
        assertThat(publisher.mesh("rollout", "status", LABEL, "--expect", "3").refused())
                .contains("At least 3");
    }

    private void aRefusalFailsTheWaitUntilItsRepair() throws IOException {
        publish("two");
        follow("exit 3").refused();
        Typed failed = awaitRollout();
        assertThat(failed.status()).as(failed.toString()).isEqualTo(ExitCode.FAILED);
        assertThat(failed.out()).containsPattern("web-1: .*status 3");
        aFailedReleaseMovesOnlyByName();

        publish("three");
        assertThat(status().knownState()).isEqualTo(RolloutStatusJson.State.PENDING);
        follow("exit 0").done();
        assertThat(awaitRollout().done()).contains("(three)");
    }

    private void aFailedReleaseMovesOnlyByName() {
        String bad = status().capsuleId().substring(0, 8);
        Object[] job = {"capsule", "publish", work.resolve("site"), "--as", LABEL, "--version-label", "two"};
        assertThat(publisher.mesh("rollout", "promote", LABEL, "prod.shop").refused())
                .contains("has failed", "--retry " + bad);
        assertThat(publisher.mesh(job).refused()).contains("has failed", "--retry " + bad);
        assertThat(publisher
                        .mesh("rollout", "undo", LABEL, "--if-current", "0123abcd")
                        .refused())
                .contains("not the expected one");

        assertThat(publisher.mesh("rollout", "undo", LABEL, "--if-current", bad).done())
                .contains("now names", "(one)");
        assertThat(publisher.mesh("rollout", "undo", LABEL).done()).contains("already names", "(one)");
        assertThat(publisher.mesh(job).refused()).contains("--retry " + bad);

        assertThat(publisher
                        .mesh(Stream.concat(Stream.of(job), Stream.of("--retry", bad))
                                .toArray())
                        .err())
                .contains("now names this capsule");
    }

    private void aFolderThatChangesItsLabelSignsOff() {
        publisher.mesh("rollout", "promote", LABEL, "canary.shop").done();
        server.mesh("follow", "canary.shop", "-o", work.resolve("live"), "--once")
                .done();
        await().atMost(TestMesh.LIMIT).until(() -> status().servers().size() == 1);
        follow("exit 0").done();
    }

    private void retiredServersLeaveTheList() {
        publisher.mesh("rollout", "forget", LABEL, "web-1").done();
        assertThat(status().servers()).extracting(RolloutServerJson::name).containsExactly("seed-1");
        server.mesh("capsule", "stop", LABEL).done();
        await().atMost(TestMesh.LIMIT).until(() -> status().servers().isEmpty());
    }

    private void aJobThatCannotOpenItsFolderSaysWhy() {
        OwnNode own = new OwnNode(server.folder(), true, () -> NodeClient.ofDataFolder(server.folder(), ""));
        JobReport.send(own, "0000f01d", new JobNotice.CannotWork(LABEL, "web-2", "its disk is not mounted"));
        await().atMost(TestMesh.LIMIT)
                .until(() -> publisher.mesh("rollout", "status", LABEL).out().matches("(?s).*web-2.*not mounted.*"));
    }

    private void publish(String version) throws IOException {
        Path site = Files.createDirectories(work.resolve("site"));
        Files.writeString(site.resolve("index.html"), version);
        publisher
                .mesh("capsule", "publish", site, "--as", LABEL, "--version-label", version)
                .done();
    }

    private Typed follow(String hook) {
        return server.mesh(
                "follow", LABEL, "-o", work.resolve("live"), "--once", "--report", "--report-as=web-1", "--exec", hook);
    }

    private Typed awaitRollout() {
        return publisher.mesh("rollout", "status", LABEL, "--wait", "--expect=2", "--timeout=2min");
    }

    private RolloutStatusJson status() {
        return publisher.client().send(ReportApi.status(LABEL));
    }
}
