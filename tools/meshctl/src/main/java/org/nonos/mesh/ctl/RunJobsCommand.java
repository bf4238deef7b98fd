package org.nonos.mesh.ctl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.follow.RunningHooks;
import org.nonos.mesh.ctl.job.FirstRounds;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.job.JobThreads;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.OwnCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs all kept jobs of one data folder in this process. The node starts it, and so does the package's unit for root's jobs. */
@Command(name = "run-jobs", hidden = true)
final class RunJobsCommand implements Callable<Integer> {
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration FAILED_TICK = Duration.ofSeconds(20);
    private static final Duration COLLECTION_INTERVAL = Duration.ofMinutes(1);

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() throws InterruptedException {
        JobFolder folder = new JobFolder(node.data);
        JobThreads jobs = new JobThreads(folder, this::run);
        FirstRounds firstRounds = new FirstRounds(folder, OwnCommand.words());
        Runtime.getRuntime().addShutdownHook(new Thread(firstRounds::close));
        RunningHooks.awaitAtExit();
        // A node that is killed cannot end this process.
        Optional<ProcessHandle> parent = ProcessHandle.current().parent();
        Polling clock = new Polling();
        Polling sinceCollection = new Polling();
        while (parent.map(ProcessHandle::isAlive).orElse(true)) {
            try {
                jobs.tick(clock.elapsedMillis());
                firstRounds.tick();
                Thread.sleep(TICK);
            } catch (IOException | UncheckedIOException e) {
                System.err.println("warning: the kept jobs cannot be read or started: " + e.getMessage());
                Thread.sleep(FAILED_TICK);
            }
            if (sinceCollection.hasLasted(COLLECTION_INTERVAL)) {
                // The serial collector would otherwise let garbage fill a quarter of the machine's memory.
                System.gc();
                sinceCollection = new Polling();
            }
        }
        return ExitCode.UNREACHABLE;
    }

    /** These arguments never reach the system's list of processes, so the link can take the place of standard input. */
    private void run(Job job) {
        MeshCtl.run(Stream.concat(
                        job.arguments().stream().map(it -> it.equals("-") ? job.input() : it),
                        Stream.of("--supervised", "--data=" + node.data))
                .toArray(String[]::new));
        // An interrupted thread could not talk to the node.
        Thread.interrupted();
        if (new JobFolder(node.data).isRemoved(job.id())) {
            System.err.println("the job " + job.id() + " has stopped, because it is no longer kept");
            JobReport.unlist(node.own(), job.id());
        }
    }
}
