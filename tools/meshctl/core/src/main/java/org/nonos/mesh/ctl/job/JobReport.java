package org.nonos.mesh.ctl.job;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.follow.WriterMessageJson;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.admin.zone.JobJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.rollout.writer.JobNotice;
import org.nonos.mesh.rollout.writer.WriterCodec;

/** Tells the node how a job stands, for {@code mesh status} and the page. The job goes on whether or not a node listens. */
public final class JobReport implements AutoCloseable {
    /** The problem of a follow whose folder is missing begins with these words. */
    public static final String WAITING_FOR_DISK = "the job is waiting, because ";

    private static final int MAX_PROBLEM_CHARS = 1_000;

    private final OwnNode node;
    private final Job job;
    private final Thread heartbeat = Thread.ofVirtual().unstarted(this::repeat);
    private final Thread hook = new Thread(this::end);
    private JobJson status;
    private boolean ended;
    private boolean ownsFolder;

    private JobReport(OwnNode node, Job job, boolean kept) {
        this.node = node;
        this.job = job;
        this.status = kept
                ? new JobFolder(node.data()).status(job, new JobFolder(node.data()).storedProblem(job.id()))
                : new JobJson(job.id(), job.kind(), job.subject(), false, "", 0, "");
    }

    public static JobReport open(OwnNode node, Job job, boolean kept) {
        JobReport report = new JobReport(node, job, kept);
        Runtime.getRuntime().addShutdownHook(report.hook);
        report.heartbeat.start();
        return report;
    }

    public void succeeded(String version) {
        succeeded(version, "");
    }

    /** @param remaining says what the version lacks; it is shown as the job's problem */
    public synchronized void succeeded(String version, String remaining) {
        if (status.kept()) {
            new JobFolder(node.data()).succeeded(job, version);
        }
        set(version, System.currentTimeMillis(), remaining);
    }

    /** Returns whether the problem is new. */
    public synchronized boolean failed(String problem) {
        String before = status.problem();
        set(status.version(), status.succeededAtMillis(), problem);
        return !before.equals(status.problem());
    }

    /** Notes that this command has the job's folder, so that the folder's entry in the list of follows is its own. */
    public synchronized void ownFolder() {
        ownsFolder = true;
    }

    /** Takes the job's folder off the node's list of follows. */
    public void unlistFolder() {
        send(node, job.id(), new JobNotice.RemoveFolder());
    }

    /** Stores why a kept job has ended on purpose, so that the node does not start it again. */
    public synchronized void endForGood(String reason) throws IOException {
        if (status.kept()) {
            new JobFolder(node.data()).replace(job, job.end(reason));
        }
    }

    private void set(String version, long succeededAtMillis, String problem) {
        String before = status.problem();
        status = new JobJson(
                job.id(),
                job.kind(),
                job.subject(),
                status.kept(),
                version,
                succeededAtMillis,
                problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_CHARS)));
        if (status.kept()
                && job.kind().equals("follow")
                && !before.equals(status.problem())
                && !Thread.currentThread().isInterrupted()) {
            new JobFolder(node.data()).storeProblem(job.id(), status.problem());
        }
        report();
    }

    private synchronized void report() {
        if (!ended) {
            send(node, job.id(), new JobNotice.Status(status));
        }
    }

    private void repeat() {
        while (!Thread.currentThread().isInterrupted()) {
            report();
            LockSupport.parkNanos(JobApi.REPORT_INTERVAL.toNanos());
        }
    }

    /** Deletes a kept job, and removes it from the node's lists. The job's thread then ends. */
    public static void forget(OwnNode node, String id) throws IOException {
        new JobFolder(node.data()).remove(id);
        unlist(node, id);
    }

    /** Removes a job from the node's lists, and from the publisher's. */
    public static void unlist(OwnNode node, String id) {
        send(node, id, new JobNotice.RemoveJob());
        send(node, id, new JobNotice.RemoveFolder());
        send(node, id, new JobNotice.SignOff());
    }

    public static void send(OwnNode node, String jobId, JobNotice notice) {
        try (NodeClient client = node.connector().get()) {
            client.send(FollowApi.askAsWriter(
                    jobId, new WriterMessageJson(WriterCodec.VERSION, WriterCodec.write(notice))));
        } catch (CtlFailure e) {
            // The node is stopped, or is of another release.
        }
    }

    /** A kept job stays listed with its problem, or with the reason for which it has ended. */
    private synchronized void end() {
        if (!ended) {
            JobFolder jobs = new JobFolder(node.data());
            Optional<Job> stored = status.kept() ? jobs.read(job.id()) : Optional.empty();
            if (stored.isEmpty()) {
                send(node, job.id(), new JobNotice.RemoveJob());
            } else if (stored.get().hasEnded()) {
                send(node, job.id(), new JobNotice.Status(jobs.status(stored.get(), "")));
            }
            if (ownsFolder && stored.map(Job::hasEnded).orElse(true)) {
                unlistFolder();
            }
        }
        ended = true;
    }

    @Override
    public void close() {
        end();
        heartbeat.interrupt();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException exiting) {
            // It finds nothing left to do.
        }
    }
}
