package org.nonos.mesh.ctl.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.platform.process.Processes;

/** Answers each {@link FirstRoundRequest} with a child process, and ends that process if the asking command has gone. */
public final class FirstRounds implements AutoCloseable {
    private final JobFolder jobs;
    private final List<String> launcher;
    private final Map<Path, Process> running = new HashMap<>();

    /** @param launcher are the words that start a {@code mesh} command */
    public FirstRounds(JobFolder jobs, List<String> launcher) {
        this.jobs = jobs;
        this.launcher = launcher;
    }

    public synchronized void tick() throws IOException {
        for (Map.Entry<Path, Process> round : Map.copyOf(running).entrySet()) {
            if (!Files.exists(round.getKey()) || isAbandoned(round.getKey())) {
                Processes.terminate(round.getValue());
                running.remove(round.getKey());
            } else if (!round.getValue().isAlive()) {
                write(
                        round.getKey().resolve(FirstRoundRequest.STATUS),
                        round.getValue().exitValue());
                running.remove(round.getKey());
            }
        }
        for (Path request : requests()) {
            if (isAbandoned(request)) {
                discard(request);
            } else if (Files.exists(request.resolve(FirstRoundRequest.COMMAND))) {
                start(request);
            }
        }
    }

    private List<Path> requests() throws IOException {
        try (Stream<Path> paths = Files.isDirectory(jobs.folder()) ? Files.list(jobs.folder()) : Stream.empty()) {
            return paths.filter(
                            it -> String.valueOf(it.getFileName()).matches(FirstRoundRequest.PREFIX + "\\d{1,18}-.+"))
                    .toList();
        }
    }

    private static boolean isAbandoned(Path request) {
        return ProcessHandle.of(
                        Long.parseLong(String.valueOf(request.getFileName()).split("-", 3)[1]))
                .isEmpty();
    }

    /** The command's file is deleted first, so that no restart runs it again. */
    private void start(Path request) throws IOException {
        Path file = request.resolve(FirstRoundRequest.COMMAND);
        Optional<Job> stored = Job.parse(Files.readAllBytes(file));
        Files.delete(file);
        Job command = stored.orElseThrow(() -> new IOException(file + " is damaged"));
        Process process = new ProcessBuilder(Stream.of(launcher, command.arguments(), List.of("--data=" + jobs.data()))
                        .flatMap(List::stream)
                        .toList())
                .redirectOutput(request.resolve(FirstRoundRequest.OUTPUT).toFile())
                .redirectError(request.resolve(FirstRoundRequest.ERRORS).toFile())
                .start();
        running.put(request, process);
        try (OutputStream input = process.getOutputStream()) {
            write(
                    request.resolve(FirstRoundRequest.RUNNER),
                    ProcessHandle.current().pid());
            input.write(command.input().getBytes(UTF_8));
        }
    }

    private static void write(Path file, long number) throws IOException {
        DurableFiles.replace(file, Long.toString(number).getBytes(UTF_8));
    }

    static void discard(Path request) {
        try {
            FileTrees.delete(request);
        } catch (IOException _) {
            // On Windows, a daemon that the hook has started may still have the output open. A later tick tries again.
        }
    }

    @Override
    public synchronized void close() {
        running.values().forEach(Processes::terminate);
    }
}
