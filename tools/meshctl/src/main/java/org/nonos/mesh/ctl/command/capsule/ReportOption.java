package org.nonos.mesh.ctl.command.capsule;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobReport;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.platform.HostName;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.writer.JobNotice;
import picocli.CommandLine.Option;

/** These options have a follower tell the publisher how it stands. */
public final class ReportOption {
    /** A daily cron job stays within this time. */
    private static final Duration BETWEEN_RUNS = Duration.ofHours(25);

    /** A kept job has this long to take over from its first round. */
    private static final Duration HANDOVER = Duration.ofMinutes(2);

    @Option(
            names = "--report",
            description =
                    "Report the follow's version, state and problem for mesh rollout status. Everybody who has the zone's link can then see this node's address and host name.")
    boolean report;

    @Option(
            names = "--report-as",
            paramLabel = "NAME",
            description = "With --report, use this name instead of the host name.")
    @Nullable
    String name;

    @Option(
            names = "--replica",
            description =
                    "With --report, say that this server may be removed at any time. The status then leaves it out once it is silent.")
    public boolean replica;

    public boolean isGiven() {
        if (name != null && !report) {
            throw new CtlFailure(ExitCode.USAGE, "--report-as applies only with --report");
        }
        if (name != null && !FollowerReport.isName(name)) {
            throw new CtlFailure(ExitCode.USAGE, "--report-as is refused: " + FollowerReport.NAME_RULE);
        }
        return report;
    }

    /** Refuses a folder that cannot report, before anything is changed. */
    public void check(OwnNode node, ReadTarget target) {
        if (isGiven() && target.name().map(it -> !LabelName.parse(it).isOk()).orElse(!target.hasLabels())) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--report needs a label that names capsules; write LABEL.ZONE, as in stable.shop");
        }
        if (report && !node.exists() && node.isStopped()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--report needs a node that signs the reports, and none has run in " + node.data()
                            + "; start one with mesh up");
        }
    }

    /** Signs a folder off from its earlier label. A report on the new label does that by itself. */
    public void leaveLabel(OwnNode node, Job job) {
        if (!report) {
            JobReport.send(node, job.id(), new JobNotice.SignOff());
        }
    }

    /** Returns the options for a kept job. */
    public List<String> arguments() {
        if (!report) {
            return List.of();
        }
        return Stream.of(
                        Optional.of("--report"),
                        Optional.ofNullable(name).map("--report-as="::concat),
                        Optional.of("--replica").filter(_ -> replica))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the name under which a folder reports, if it does. */
    public Optional<String> reportAs(Job job) {
        return report ? Optional.of(nameOf(job)) : Optional.empty();
    }

    /** Returns how long after a run its folder counts as silent. With {@code --once}, {@code every} says how often the command is run. */
    public static Duration silentAfter(boolean once, boolean keep, @Nullable Duration every) {
        Duration betweenRuns = every == null ? BETWEEN_RUNS : every.multipliedBy(3);
        return keep ? HANDOVER : once ? betweenRuns : Duration.ZERO;
    }

    /** Tells the publisher why a follow cannot even open its folder. The server is shown as silent, with that reason. */
    public void cannotWork(OwnNode node, Job job, String reason) {
        if (report) {
            JobReport.send(node, job.id(), new JobNotice.CannotWork(job.input(), nameOf(job), reason));
        }
    }

    private String nameOf(Job job) {
        return name != null
                ? name
                : HostName.get() + ":" + Path.of(job.subject()).getFileName();
    }
}
