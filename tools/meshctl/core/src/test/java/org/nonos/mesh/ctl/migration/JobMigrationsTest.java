package org.nonos.mesh.ctl.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import tools.jackson.databind.json.JsonMapper;

class JobMigrationsTest {

    private static final Job FOLLOW = new Job("follow", "/srv/notes", List.of("follow", "-"), "link");

    @TempDir
    Path data;

    private Path jobs;

    @BeforeEach
    void keepAsRelease030() throws IOException {
        jobs = Files.createDirectory(data.resolve("jobs"));
        JsonMapper.shared()
                .writeValue(
                        jobs.resolve(FOLLOW.id() + ".json"),
                        Map.of(
                                "kind",
                                "follow",
                                "subject",
                                "/srv/notes",
                                "arguments",
                                FOLLOW.arguments(),
                                "input",
                                "link"));
    }

    @Test
    void anOldJobOpensWholeBesideADamagedOneAlsoAfterAnInterruptedConversion() throws IOException {
        Files.writeString(jobs.resolve("00000000.json"), "{\"kind");
        Files.writeString(jobs.resolve(FOLLOW.id() + ".json.new"), "{\"kind");
        JobFolder folder = new JobFolder(data);
        assertThat(folder.read(FOLLOW.id())).contains(FOLLOW);
        assertThat(folder.replace(FOLLOW, FOLLOW.end("It has ended."))).isTrue();

        Files.delete(jobs.resolve("format"));

        assertThat(folder.read(FOLLOW.id())).contains(FOLLOW.end("It has ended."));
        assertThat(folder.read("00000000")).isEmpty();
    }

    @Test
    void theJobsOfALaterReleaseAreRefused() throws IOException {
        Files.writeString(jobs.resolve("format"), "99\n");

        assertThatThrownBy(() -> new JobFolder(data).read(FOLLOW.id()))
                .isInstanceOf(CtlFailure.class)
                .hasMessageContaining("format 99 of a later release");
    }
}
