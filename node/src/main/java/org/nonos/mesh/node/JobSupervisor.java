package org.nonos.mesh.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.FileLocks;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.process.Processes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs one {@code mesh run-jobs} for as long as there are kept jobs, or commands that ask for a first round. The command line's
 * {@code JobFolder} writes the files, and marks a job that has ended on purpose.
 */
final class JobSupervisor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobSupervisor.class);
    private static final long TICK_MILLIS = 2_000;
    private static final long FAILED_TICK_MILLIS = 60_000;
    private static final long RESTART_PAUSE_MILLIS = 10_000;

    private final Path data;
    private final List<String> launcher;
    private Optional<Process> process = Optional.empty();
    private long restartAtMillis = Long.MIN_VALUE;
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
        Path folder = data.resolve("jobs/supervisor");
        while (true) {
            try {
                PrivateFiles.createFolders(folder);
                superviseHolding(folder.resolve("lock"));
            } catch (IOException | UncheckedIOException e) {
                LOG.warn("cannot run the kept watches and follows: {}", e.toString());
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(FAILED_TICK_MILLIS));
            }
        }
    }

    /** The lock tells commands that this node runs their first rounds. The method returns if somebody has deleted the lock's file. */
    private void superviseHolding(Path lock) throws IOException {
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = FileLocks.lockByte(channel, 0, false)) {
            while (Files.exists(lock)) {
                tick(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS));
            }
        }
    }

    synchronized void tick(long nowMillis) throws IOException {
        if (closed || !hasWork()) {
            process.ifPresent(Processes::terminate);
            restartAtMillis = Long.MIN_VALUE;
        } else if (process.filter(Process::isAlive).isEmpty() && nowMillis >= restartAtMillis) {
            restartAtMillis = nowMillis + RESTART_PAUSE_MILLIS;
            process = Optional.of(new ProcessBuilder(
                            Stream.concat(launcher.stream(), Stream.of("run-jobs", "--data=" + data))
                                    .toList())
                    .inheritIO()
                    .redirectInput(ProcessBuilder.Redirect.PIPE)
                    .start());
        }
    }

    private boolean hasWork() throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("jobs"))) {
            return files.anyMatch(JobSupervisor::isWork);
        }
    }

    private static boolean isWork(Path file) {
        String name = String.valueOf(file.getFileName());
        try {
            return name.startsWith("first-")
                    || (name.matches("[0-9a-f]{8}\\.json")
                            && JsonMapper.shared().readTree(Files.readAllBytes(file)) instanceof ObjectNode fields
                            && fields.has("arguments")
                            && fields.path("ended").asString("").isEmpty());
        } catch (IOException | JacksonException _) {
            return false;
        }
    }

    /** The jobs' process ends after its running hooks, and systemd would kill both as soon as the node has gone. */
    @Override
    public synchronized void close() {
        closed = true;
        process.ifPresent(Processes::terminate);
        process.ifPresent(it -> it.onExit().join());
    }
}
