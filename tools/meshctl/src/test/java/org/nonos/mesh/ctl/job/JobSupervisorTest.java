package org.nonos.mesh.ctl.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobSupervisorTest {
    @TempDir
    Path data;

    private ProcessHandle started(int count) throws IOException {
        Path log = data.resolve("log");
        await().until(() -> Files.exists(log) && Files.readAllLines(log).size() == count);
        String line = Files.readAllLines(log).getLast();
        assertThat(line).endsWith(" the link --supervised");
        return ProcessHandle.of(Long.parseLong(line.split(" ")[0])).orElseThrow();
    }

    @Test
    void aKeptJobIsStartedAgainUntilItIsForgotten() throws IOException {
        JobFolder folder = new JobFolder(data);
        Job job = new Job(
                "follow",
                "copy",
                List.of("-c", "echo $$ $(cat) $0 >> \"${1#--data=}/log\"; exec sleep 60"),
                "the link");
        folder.save(job);
        Files.writeString(data.resolve("jobs/00000000.json"), "{}");
        try (JobSupervisor supervisor = new JobSupervisor(data, "sh")) {
            supervisor.tick(0);
            started(1).destroyForcibly();
            await().until(() -> {
                supervisor.tick(10_000);
                return Files.readAllLines(data.resolve("log")).size() > 1;
            });
            ProcessHandle second = started(2);
            folder.remove(job.id());
            supervisor.tick(12_000);
            await().until(() -> !second.isAlive());
        }
    }
}
