package org.nonos.mesh.ctl.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.file.FileTrouble;

/** Runs a process for each kept job, and starts it again when it has ended or its file has changed. */
public final class JobSupervisor implements AutoCloseable {
    private static final long TICK_MILLIS = 2_000;
    private static final long FIRST_PAUSE_MILLIS = 10_000;
    private static final long MAX_PAUSE_MILLIS = 3_600_000;

    /** @param pauseMillis from this start to the earliest next one */
    private record Run(Job job, Process process, long startedAtMillis, long pauseMillis) {}

    private final JobFolder folder;
    private final String launcher;
    private final Map<String, Run> runs = new HashMap<>();
    private boolean closed;

    JobSupervisor(Path data, String launcher) {
        this.folder = new JobFolder(data.toAbsolutePath());
        this.launcher = launcher;
    }

    /** Until this JVM ends. */
    public static void start(Path data, String launcher) {
        JobSupervisor supervisor = new JobSupervisor(data, launcher);
        Runtime.getRuntime().addShutdownHook(new Thread(supervisor::close));
        Thread.ofPlatform().name("mesh-jobs").daemon().start(() -> {
            for (Polling polling = Polling.every(TICK_MILLIS); ; polling.pause()) {
                try {
                    supervisor.tick(polling.elapsedMillis());
                } catch (IOException e) {
                    System.err.println("warning: cannot run the kept watches and follows: " + FileTrouble.sentence(e));
                    Polling.every(60_000).pause();
                }
            }
        });
    }

    synchronized void tick(long nowMillis) throws IOException {
        Map<String, Job> wanted = new HashMap<>();
        if (!closed) {
            folder.ids().forEach(id -> folder.read(id).ifPresent(job -> wanted.put(id, job)));
        }
        for (String id : List.copyOf(runs.keySet())) {
            Run run = Objects.requireNonNull(runs.get(id));
            if (!run.job().equals(wanted.get(id))) {
                run.process().destroy();
                if (!run.process().isAlive()) {
                    runs.remove(id);
                }
            }
        }
        for (Map.Entry<String, Job> each : wanted.entrySet()) {
            Run last = runs.get(each.getKey());
            if (last == null
                    || (!last.process().isAlive() && nowMillis - last.startedAtMillis() >= last.pauseMillis())) {
                boolean failsAgain = last != null && nowMillis - last.startedAtMillis() < 2 * MAX_PAUSE_MILLIS;
                runs.put(
                        each.getKey(),
                        new Run(
                                each.getValue(),
                                launch(each.getValue()),
                                nowMillis,
                                failsAgain
                                        ? Math.min(
                                                2 * Objects.requireNonNull(last).pauseMillis(), MAX_PAUSE_MILLIS)
                                        : FIRST_PAUSE_MILLIS));
            }
        }
    }

    private Process launch(Job job) throws IOException {
        Process process = new ProcessBuilder(Stream.of(
                                List.of(launcher), job.arguments(), List.of("--supervised", "--data=" + folder.data()))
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
        runs.values().forEach(it -> it.process().destroy());
    }
}
