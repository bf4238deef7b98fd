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
        assertThat(line).endsWith(" the link --supervised");
        return ProcessHandle.of(Long.parseLong(line.split(" ")[0])).orElseThrow();
    }

    @Test
    void aKeptJobIsStartedAgainUntilItIsForgotten() throws IOException {
        Path job = Files.createDirectory(data.resolve("jobs")).resolve("0123abcd.json");
        JsonMapper.shared()
                .writeValue(
                        job,
                        Map.of(
                                "kind",
                                "follow",
                                "subject",
                                "copy",
                                "arguments",
                                List.of("echo $$ $(cat) $0 >> \"${1#--data=}/log\"; exec sleep 60"),
                                "input",
                                "the link"));
        Files.writeString(data.resolve("jobs/00000000.json"), "{}");
        try (JobSupervisor supervisor = new JobSupervisor(data, List.of("sh", "-c"))) {
            supervisor.tick(0);
            started(1).destroyForcibly();
            await().until(() -> {
                supervisor.tick(10_000);
                return Files.readAllLines(data.resolve("log")).size() > 1;
            });
            ProcessHandle second = started(2);
            Files.delete(job);
            supervisor.tick(12_000);
            await().until(() -> !second.isAlive());
        }
    }

    @Test
    void aJobIsStartedAgainForOtherPathsAndNeverOnceItHasEnded() throws IOException {
        Path job = Files.createDirectory(data.resolve("jobs")).resolve("0123abcd.json");
        try (JobSupervisor supervisor = new JobSupervisor(data, List.of("sh", "-c"))) {
            writeWatch(job, "/notes", "");
            supervisor.tick(0);
            ProcessHandle first = started(1);
            writeWatch(job, "/other", "");
            await().until(() -> {
                supervisor.tick(1);
                return Files.readAllLines(data.resolve("log")).size() > 1;
            });
            assertThat(first.isAlive()).isFalse();

            ProcessHandle second = started(2);
            writeWatch(job, "/other", "the link was withdrawn");
            supervisor.tick(2);
            await().until(() -> !second.isAlive());
        }
        try (JobSupervisor restarted =
                new JobSupervisor(data, List.of(data.resolve("missing").toString()))) {
            assertThatCode(() -> restarted.tick(0)).doesNotThrowAnyException();
        }
    }

    private static void writeWatch(Path file, String path, String ended) {
        List<String> script = List.of("echo $$ $(cat) $0 >> \"${1#--data=}/log\"; exec sleep 60");
        Map<String, List<String>> source = Map.of("paths", List.of(path));
        JsonMapper.shared()
                .writeValue(file, Map.of("arguments", script, "input", "the link", "source", source, "ended", ended));
    }
}
