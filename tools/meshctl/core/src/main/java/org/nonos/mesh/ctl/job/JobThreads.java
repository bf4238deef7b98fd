package org.nonos.mesh.ctl.job;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.nonos.mesh.protocol.retry.Backoff;

/** Runs each kept job on a thread, and starts it again when it has ended or its file has changed. One thread calls this class. */
public final class JobThreads {
    private static final long MAX_PAUSE_MILLIS = 300_000;
    private static final Backoff RESTARTS = new Backoff(10_000, MAX_PAUSE_MILLIS);

    /** A thread is interrupted again after this time, in case a library has swallowed the first interrupt. */
    private static final long STOP_MILLIS = 10_000;

    /** @param pauseMillis is the time from this start to the earliest next one */
    private record Run(Job job, Thread thread, long startedAtMillis, long pauseMillis) {}

    private final JobFolder folder;
    private final Consumer<Job> command;
    private final Map<String, Run> runs = new HashMap<>();
    private final Map<String, Long> interruptedAtMillis = new HashMap<>();

    /** @param command runs a job until the job fails or its thread is interrupted */
    public JobThreads(JobFolder folder, Consumer<Job> command) {
        this.folder = folder;
        this.command = command;
    }

    public void tick(long nowMillis) throws IOException {
        Map<String, Job> wanted = new HashMap<>();
        for (String id : folder.ids()) {
            folder.readActive(id).ifPresent(it -> wanted.put(id, it));
        }
        Map.copyOf(runs).forEach((id, run) -> {
            if (!run.job().equals(wanted.get(id)) || interruptedAtMillis.containsKey(id)) {
                stop(id, run.thread(), nowMillis);
            }
        });
        wanted.forEach((id, job) -> {
            if (!interruptedAtMillis.containsKey(id)) {
                startIfDue(id, job, nowMillis);
            }
        });
    }

    private void stop(String id, Thread thread, long nowMillis) {
        if (!thread.isAlive()) {
            runs.remove(id);
            interruptedAtMillis.remove(id);
        } else if (interruptedAtMillis.getOrDefault(id, Long.MIN_VALUE) <= nowMillis - STOP_MILLIS) {
            interruptedAtMillis.put(id, nowMillis);
            thread.interrupt();
        }
    }

    private void startIfDue(String id, Job job, long nowMillis) {
        Run last = runs.get(id);
        if (last == null || (!last.thread().isAlive() && nowMillis - last.startedAtMillis() >= last.pauseMillis())) {
            long pauseMillis = last != null && nowMillis - last.startedAtMillis() < 2 * MAX_PAUSE_MILLIS
                    ? RESTARTS.after(last.pauseMillis())
                    : RESTARTS.firstMillis();
            Thread thread = Thread.ofPlatform().daemon().name("mesh-job-" + id).start(() -> command.accept(job));
            runs.put(id, new Run(job, thread, nowMillis, pauseMillis));
        }
    }
}
