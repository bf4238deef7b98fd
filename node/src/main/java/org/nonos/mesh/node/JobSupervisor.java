package org.nonos.mesh.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.nonos.mesh.platform.process.Processes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a process for each kept watch or follow, and starts it again when it has exited or its file has changed. The command line's
 * {@code JobFolder} writes the files, and marks a job that has ended on purpose, which is not started again.
 */
final class JobSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobSupervisor.class);
    private static final long TICK_MILLIS = 2_000;
    private static final long FAILED_TICK_MILLIS = 60_000;
    private static final long FIRST_PAUSE_MILLIS = 10_000;
    private static final long MAX_PAUSE_MILLIS = 3_600_000;

    /**
     * @param input for standard input; it may be a link
     * @param source what a watch shares; the process reads it from the file, so it matters here only when it changes
     */
    record Job(List<String> arguments, String input, String source) {
        @Override
        public String toString() {
            return "Job[]";
        }
    }

    /** @param pauseMillis from this start to the earliest next one */
    private record Run(Job job, Process process, long startedAtMillis, long pauseMillis) {}

    private final Path data;
    private final List<String> launcher;
    private final Map<Path, Run> runs = new HashMap<>();
    private boolean closed;

    JobSupervisor(Path data, List<String> launcher) {
        this.data = data.toAbsolutePath();
        this.launcher = launcher;
    }

    /** Until this JVM ends, and only under {@code mesh up}, which gives the words that start a command as {@code node.launcher.N}. */
    static void start(Path data) {
        List<String> launcher = Stream.iterate(0, i -> i + 1)
                .map(i -> System.getProperty("node.launcher." + i))
                .takeWhile(Objects::nonNull)
                .toList();
        if (!launcher.isEmpty()) {
            Thread.ofPlatform().name("mesh-jobs").daemon().start(new JobSupervisor(data, launcher)::run);
        }
    }

    private void run() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        while (true) {
            long pauseMillis = TICK_MILLIS;
            try {
                tick(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("cannot run the kept watches and follows: {}", e.toString());
                pauseMillis = FAILED_TICK_MILLIS;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
        }
    }

    synchronized void tick(long nowMillis) throws IOException {
        Map<Path, Job> wanted = closed ? Map.of() : readAll();
        for (Path file : List.copyOf(runs.keySet())) {
            Run run = Objects.requireNonNull(runs.get(file));
            if (!run.job().equals(wanted.get(file))) {
                Processes.terminate(run.process());
                if (!run.process().isAlive()) {
                    runs.remove(file);
                }
            }
        }
        for (Map.Entry<Path, Job> each : wanted.entrySet()) {
            Run last = runs.get(each.getKey());
            if (last == null
                    || (!last.process().isAlive() && nowMillis - last.startedAtMillis() >= last.pauseMillis())) {
                long pauseMillis = last != null && nowMillis - last.startedAtMillis() < 2 * MAX_PAUSE_MILLIS
                        ? Math.min(2 * last.pauseMillis(), MAX_PAUSE_MILLIS)
                        : FIRST_PAUSE_MILLIS;
                runs.put(each.getKey(), new Run(each.getValue(), launch(each.getValue()), nowMillis, pauseMillis));
            }
        }
    }

    private Map<Path, Job> readAll() throws IOException {
        Map<Path, Job> jobs = new HashMap<>();
        Path folder = data.resolve("jobs");
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> String.valueOf(file.getFileName()).matches("[0-9a-f]{8}\\.json"))
                        .forEach(file -> read(file).ifPresent(job -> jobs.put(file, job)));
            }
        }
        return jobs;
    }

    /** Empty if the file is gone or damaged, or its job has ended. */
    private static Optional<Job> read(Path file) {
        try {
            if (!(JsonMapper.shared().readTree(Files.readAllBytes(file)) instanceof ObjectNode fields)
                    || !fields.path("ended").asString("").isEmpty()) {
                return Optional.empty();
            }
            fields.put("source", fields.path("source").toString());
            return Optional.<Job>ofNullable(JsonMapper.shared()
                            .readerFor(Job.class)
                            .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                            .readValue(fields))
                    .filter(job -> !job.arguments().contains(null));
        } catch (IOException | JacksonException e) {
            return Optional.empty();
        }
    }

    private Process launch(Job job) throws IOException {
        Process process = new ProcessBuilder(
                        Stream.of(launcher, job.arguments(), List.of("--supervised", "--data=" + data))
                                .flatMap(List::stream)
                                .toList())
                .inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
        try (OutputStream input = process.getOutputStream()) {
            input.write(job.input().getBytes(UTF_8));
        }
        return process;
    }

    @Override
    public synchronized void close() {
        closed = true;
        runs.values().forEach(it -> Processes.terminate(it.process()));
    }
}
