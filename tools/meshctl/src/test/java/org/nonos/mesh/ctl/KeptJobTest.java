package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.Watch;
import org.nonos.mesh.install.FollowedDisk;
import tools.jackson.databind.json.JsonMapper;

/** Runs kept jobs as the node's supervisor does. A watch that fails to end runs into the timeout. */
@Timeout(60)
class KeptJobTest extends WithFakeZone {
    private static final String ZONE = "{\"zoneId\":\"z\",\"state\":\"mirrored\",\"version\":\"1.1\"}";

    @BeforeEach
    void serveZone() {
        node.on("GET zones/z", 200, ZONE);
    }

    private SourceJson sharedFrom(String folder) throws IOException {
        Path path = Files.createDirectories(work.resolve(folder));
        Files.writeString(path.resolve("a"), "1");
        SourceJson source = new SourceJson(List.of(path.toString()), List.of(), false);
        node.on("GET sources/n", 200, JsonMapper.shared().writeValueAsString(source));
        return source;
    }

    private Job stored() throws IOException {
        JobFolder folder = new JobFolder(data);
        return folder.read(folder.ids().getFirst()).orElseThrow();
    }

    private Ran supervise() throws IOException {
        return mesh(stored().arguments(), "--supervised");
    }

    private void keepAsRelease030(String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("share", "--watch", "--as=n", "--zone-id=z"));
        arguments.addAll(List.of(options));
        JsonMapper.shared()
                .writeValue(
                        Files.createDirectory(data.resolve("jobs")).resolve(Watch.jobId("n") + ".json"),
                        Map.of("kind", "watch", "subject", "n", "arguments", arguments, "input", ""));
    }

    @Test
    void aWatchDoesNotMoveToAnotherFolderAndStaysEnded() throws IOException {
        new JobFolder(data).save(new Watch("n", "z", sharedFrom("notes"), true, null).toJob());
        sharedFrom("other");
        assertFails(supervise(), 66, "shared from another source");

        sharedFrom("notes");
        assertFails(supervise(), 66, "shared from another source");
        assertThat(mesh("service", "jobs").out())
                .contains("the watch has ended")
                .doesNotContain(", kept");
        assertThat(node.calls()).noneMatch(it -> it.target().startsWith("zones?"));
    }

    @Test
    void aWatchOfRelease030TakesTheRememberedFolderOnce() throws IOException {
        keepAsRelease030();
        SourceJson notes = sharedFrom("notes");
        done(supervise());
        assertThat(stored().source()).isEqualTo(notes);
        assertThat(stored().hasEnded()).isFalse();

        sharedFrom("other");
        assertFails(supervise(), 66, "shared from another source");
    }

    @Test
    void aWatchOfRelease030ThatIncludesSecretsEnds() throws IOException {
        keepAsRelease030("--include-secrets");
        sharedFrom("other");

        assertFails(supervise(), 66, "did not store which folder", "--watch --include-secrets starts a new one");
        assertThat(stored().hasEnded()).isTrue();
    }

    @Test
    void aFollowStaysEndedAfterAWithdrawal() throws IOException {
        serveFolder(1, "a=1");
        done(mesh("follow", LINK, "-o", out().toString(), "--keep"));
        node.on(FOLLOW, 410, problem("link-withdrawn"));
        assertFails(mesh("follow", LINK, "-o", out().toString(), "--supervised"), 66, "Following has ended");

        assertThat(stored().hasEnded()).isTrue();
        assertThat(mesh("service", "jobs").out()).contains("Following has ended");
    }

    @Test
    void aFollowIsKeptWhileItsPublisherIsAway() throws IOException {
        node.on(FOLLOW, 502, problem("link-unreachable"));
        assertFails(mesh("follow", LINK, "-o", out().toString(), "--keep"), 75, "goes on trying");
        assertThat(stored().hasEnded()).isFalse();
        assertThat(new FollowedDisk(data, out(), true).absence()).isEmpty();
    }

    @Test
    void aWithdrawnLinkIsNotKept() throws IOException {
        node.on(FOLLOW, 410, problem("link-withdrawn"));
        assertFails(mesh("follow", LINK, "-o", out().toString(), "--keep"), 66, "no job was kept");
        assertThat(new JobFolder(data).ids()).isEmpty();
    }
}
