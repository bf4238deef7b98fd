package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobEnded;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.run.NodeSetup;
import org.nonos.mesh.platform.login.SystemService;
import org.nonos.mesh.rollout.writer.JobNotice;
import picocli.CommandLine.Option;

/** Hands a watch or a follow over to the node's service. */
final class KeepOption {
    @Option(
            names = "--keep",
            description =
                    "Continue in the background whenever the node is running, even after a reboot. See mesh service.")
    boolean keep;

    /** The process of the kept jobs gives this option. */
    @Option(names = "--supervised", hidden = true)
    boolean supervised;

    void check(NodeOptions node) {
        if (keep) {
            node.data = NodeSetup.of(node.data).data();
        }
        if (keep && node.isElsewhere()) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--keep needs a node on this machine; leave out --url and --token-file");
        }
    }

    /** The first round of a command, which runs before its job is kept. */
    @FunctionalInterface
    interface FirstRound {
        void run() throws IOException, InterruptedException;
    }

    /**
     * Runs the first round of a follow. If the node keeps a job for the same folder, that job is stopped for the round, and goes on if
     * the round fails. If this process is killed meanwhile, the job stays listed with the reason for its end.
     *
     * @param despiteFailure returns the job to keep after a failed round, if time or another release can end that failure
     */
    void takeOver(NodeOptions node, Job wanted, FirstRound round, Supplier<Optional<Job>> despiteFailure)
            throws IOException, InterruptedException {
        JobFolder jobs = new JobFolder(node.data);
        Optional<Job> earlier = jobs.readActive(wanted.id()).filter(_ -> keep);
        earlier.ifPresent(it -> refuseDroppedOptions(it, wanted));
        Optional<Job> stopped = earlier.map(
                it -> it.end("A command that was to replace this job has not finished; give it again with --keep."));
        try {
            if (stopped.isPresent()) {
                jobs.replace(earlier.orElseThrow(), stopped.get());
                wanted.awaitFolder();
            }
            round.run();
        } catch (IOException | InterruptedException | CtlFailure e) {
            if (stopped.isPresent()) {
                jobs.replace(stopped.get(), earlier.orElseThrow());
                System.err.println("note: the job " + wanted.id() + " goes on with its earlier options");
            } else if (isExiting()) {
                // A signal has ended the round, so the user does not want this job.
                throw e;
            } else if (keep && despiteFailure.get().isPresent()) {
                System.err.println(
                        "note: the first round has failed, but the job goes on trying, and takes a repaired release");
                save(node, !node.own().isStopped(), despiteFailure.get().orElseThrow());
            } else if (keep) {
                System.err.println(
                        "note: no job was kept, because the first round has failed; give the command again when that is fixed"
                                + (has(wanted, "--report")
                                        ? ". If mesh rollout status lists this folder, mesh rollout forget removes it"
                                        : ""));
            }
            throw e;
        }
    }

    /** Returns whether the JVM has begun to exit. Java has no query for that, but it then refuses changes to shutdown hooks. */
    private static boolean isExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException _) {
            return true;
        }
    }

    /** Signs off a first round that Ctrl-C has ended, whose report would keep every later rollout from completing. */
    void abandon(NodeOptions node, Job wanted) {
        if (keep && new JobFolder(node.data).isRemoved(wanted.id())) {
            JobReport.send(node.own(), wanted.id(), new JobNotice.SignOff());
        }
    }

    /** A server that loses one of these options by mistake would go on installing releases that nothing checks, starts or reports. */
    private static void refuseDroppedOptions(Job earlier, Job wanted) {
        String dropped = Stream.of(
                        "--check", "--exec", "--health", "--rolling", "--hook-timeout", "--delay", "--report")
                .filter(option -> has(earlier, option) && !has(wanted, option))
                .collect(Collectors.joining(", "));
        if (!dropped.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "nothing was changed, because the kept job of this folder has " + dropped
                            + ", which this command lacks. Give the command with all of its options, or first end the job with mesh service forget "
                            + earlier.id());
        }
    }

    private static boolean has(Job job, String option) {
        return job.arguments().stream().anyMatch(it -> it.split("=", 2)[0].equals(option));
    }

    /** @param nodeRuns beyond this command */
    void save(NodeOptions node, boolean nodeRuns, Job job) throws IOException {
        NodeFolder.make(node.data);
        new JobFolder(node.data).save(job);
        if (node.hasSystemJobs()) {
            System.err.println("kept; it runs as root in the unit " + SystemService.JOBS_UNIT
                    + ". sudo mesh service forget " + job.id() + " ends it");
            return;
        }
        System.err.println("kept; "
                + (nodeRuns
                        ? "it runs under mesh up or the service, and mesh status shows it"
                        : "it does not run until you start the node with mesh service install or mesh up")
                + ". mesh service forget " + job.id() + " ends it");
    }

    /** Returns the job for which the node has started this process. It may have ended since. */
    Job stored(NodeOptions node, String id) {
        Job job = new JobFolder(node.data)
                .read(id)
                .orElseThrow(() -> new CtlFailure(
                        ExitCode.NOT_FOUND, "the job " + id + " is not kept; mesh service jobs lists those that are"));
        if (job.hasEnded()) {
            throw new JobEnded(job.ended());
        }
        return job;
    }

    JobReport report(NodeOptions node, Job job) {
        return JobReport.open(node.own(), job, supervised);
    }
}
