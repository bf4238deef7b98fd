package org.nonos.mesh.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class JobSupervisorTest {
    @TempDir
    Path data;

    private ProcessHandle started(int count) throws IOException {
        Path log = data.resolve("log");
        await().until(() -> Files.exists(log) && Files.readAllLines(log).size() == count);
        String line = Files.readAllLines(log).getLast();
        assertThat(line).endsWith(" run-jobs");
        return ProcessHandle.of(Long.parseLong(line.split(" ", 2)[0])).orElseThrow();
    }

    private JobSupervisor supervisor() {
        return new JobSupervisor(data, List.of("sh", "-c", "echo $$ $0 >> \"${1#--data=}/log\"; exec sleep 60"));
    }

    private Path keep(String id, String ended) throws IOException {
        Path file = Files.createDirectories(data.resolve("jobs")).resolve(id + ".json");
        JsonMapper.shared().writeValue(file, Map.of("arguments", List.of("follow"), "ended", ended));
        return file;
    }

    @Test
    void oneProcessIsStartedAgainUntilEveryJobIsForgottenOrHasEnded() throws IOException {
        Path forgotten = keep("0123abcd", "");
        keep("4567abcd", "");
        Files.writeString(data.resolve("jobs/00000000.json"), "{}");
        try (JobSupervisor supervisor = supervisor()) {
            supervisor.tick(0);
            started(1).destroyForcibly();
            await().until(() -> {
                supervisor.tick(10_000);
                return Files.readAllLines(data.resolve("log")).size() > 1;
            });
            ProcessHandle second = started(2);
            Files.delete(forgotten);
            keep("4567abcd", "the link was withdrawn");
            supervisor.tick(12_000);
            await().until(() -> !second.isAlive());
        }
        try (JobSupervisor restarted =
                new JobSupervisor(data, List.of(data.resolve("missing").toString()))) {
            assertThatCode(() -> restarted.tick(0)).doesNotThrowAnyException();
        }
    }

    @Test
    void aFirstRoundNeedsNoKeptJob() throws IOException {
        Files.createDirectories(data.resolve("jobs/first-1-1"));
        try (JobSupervisor supervisor = supervisor()) {
            supervisor.tick(0);
            assertThat(started(1).isAlive()).isTrue();
        }
    }
}
