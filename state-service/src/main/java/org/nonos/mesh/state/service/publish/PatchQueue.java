package org.nonos.mesh.state.service.publish;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import org.nonos.mesh.state.service.storage.DiskTrouble;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Works on one order at a time, because an encoder needs much memory. Callers repeat their order until it is finished. */
public final class PatchQueue implements AutoCloseable {
    static final int MAX_JOBS = 64;

    /** Background work waits this long after any other order, so that the node first serves the followers of that release. */
    static final long QUIET_MILLIS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(PatchQueue.class);

    /** Does the work of the queue. */
    public interface Worker {
        /** Answers quickly, so that an order with nothing to encode never waits behind another. */
        boolean hasWork(PatchOrder order);

        /** Returns the reason if a patch is missing. */
        Optional<String> make(PatchJob job) throws IOException, InterruptedException;
    }

    private final Worker worker;
    private final LongSupplier steadyMillis;
    private final Map<PatchOrder, PatchJob> jobs = new LinkedHashMap<>();
    private volatile long quietFromMillis = Long.MIN_VALUE;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("mesh-state-patches").daemon().factory());

    public PatchQueue(Worker worker, LongSupplier steadyMillis) {
        this.worker = worker;
        this.steadyMillis = steadyMillis;
    }

    /** Starts the work unless it is running, and waits at most this long for its end. */
    public PatchJob.Progress prepare(PatchOrder order, long waitMillis) throws InterruptedException {
        if (!order.background()) {
            displaceBackgroundJobs();
        }
        if (!isKnown(order) && !worker.hasWork(order)) {
            return PatchJob.Progress.ended("");
        }
        if (order.background() && steadyMillis.getAsLong() < quietFromMillis) {
            Thread.sleep(waitMillis);
            return PatchJob.Progress.QUEUED;
        }
        PatchJob job = jobFor(order);
        // The encoder sees a deadline only between two windows, so a late job gets one more wait and is then left
        // behind.
        boolean lastWait = job.isLate();
        PatchJob.Progress progress = job.await(waitMillis);
        if (lastWait && !progress.finished()) {
            return PatchJob.Progress.ended(PatchMaker.TOO_SLOW);
        }
        if (progress.finished()) {
            synchronized (this) {
                jobs.remove(order, job);
            }
        }
        return job.isDisplaced() ? PatchJob.Progress.QUEUED : progress;
    }

    private synchronized void displaceBackgroundJobs() {
        quietFromMillis = steadyMillis.getAsLong() + QUIET_MILLIS;
        jobs.values().stream().filter(it -> it.order().background()).forEach(PatchJob::displace);
        jobs.values().removeIf(PatchJob::isDisplaced);
    }

    /** Returns the progress of the running job that somebody waits for, which is finished if there is none. */
    public synchronized PatchJob.Progress current() {
        return jobs.values().stream()
                .filter(it -> !it.order().background())
                .map(PatchJob::progress)
                .filter(it -> !it.finished())
                .findFirst()
                .orElse(PatchJob.Progress.ended(""));
    }

    private synchronized boolean isKnown(PatchOrder order) {
        jobs.values().removeIf(it -> it.isAbandoned() && it.progress().finished());
        return jobs.containsKey(order);
    }

    private synchronized PatchJob jobFor(PatchOrder order) {
        PatchJob known = jobs.get(order);
        if (known != null) {
            return known;
        }
        PatchJob job = new PatchJob(order, steadyMillis);
        if (order.urgent() && !current().finished()) {
            job.end("The node is making other patches, and an undo does not wait for them.");
        } else if (jobs.size() >= MAX_JOBS) {
            job.end(MAX_JOBS + " other releases are waiting for their patches. Publish fewer at once.");
        } else {
            jobs.put(order, job);
            thread.execute(() -> run(job));
        }
        return job;
    }

    private void run(PatchJob job) {
        String problem = "The patches could not be made; the node's log says more.";
        try {
            job.requireWanted();
            problem = worker.make(job).orElse("");
        } catch (CancellationException e) {
            problem = job.isLate()
                    ? PatchMaker.TOO_SLOW
                    : "The work ended, because the command had stopped asking for it.";
        } catch (StatusRuntimeException e) {
            problem = Objects.requireNonNullElse(e.getStatus().getDescription(), "The node is stopping.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            if (e instanceof IOException disk && DiskTrouble.isFull(disk)) {
                problem = PatchMaker.NO_ROOM;
            } else if (!thread.isShutdown()) {
                LOG.warn("the patches of a release could not be made", e);
            }
        } finally {
            job.end(problem);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
