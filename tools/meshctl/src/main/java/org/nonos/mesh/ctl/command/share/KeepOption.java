package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.NodeFolder;
import picocli.CommandLine.Option;

/** Hands a watch or a follow over to the node's service. */
final class KeepOption {
    @Option(
            names = "--keep",
            description = "go on in the background whenever the node runs, also after a reboot (see mesh service)")
    boolean keep;

    /** Given by {@link JobSupervisor}. */
    @Option(names = "--supervised", hidden = true)
    boolean supervised;

    void check(NodeOptions node) {
        if (keep && node.own().remote()) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--keep needs a node on this machine; leave out --url and --token-file");
        }
    }

    /** @param nodeRuns beyond this command */
    void save(NodeOptions node, boolean nodeRuns, Job job) throws IOException {
        NodeFolder.make(node.data);
        new JobFolder(node.data).save(job);
        System.err.println("kept; "
                + (nodeRuns
                        ? "it runs under mesh up or the service, and mesh status shows it"
                        : "it does not run until you start the node with mesh service install or mesh up")
                + ". mesh service forget " + job.id() + " ends it");
    }

    JobReport report(NodeOptions node, Job job) {
        if (supervised) {
            // A supervisor that is killed cannot end its jobs.
            ProcessHandle.current()
                    .parent()
                    .ifPresent(it -> it.onExit().thenRun(() -> System.exit(ExitCode.UNREACHABLE)));
        }
        return JobReport.open(node.own(), job, supervised);
    }
}
