package org.nonos.mesh.ctl.command.capsule;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.follow.CandidateApi;
import org.nonos.mesh.admin.rollout.ApprovalJson;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.publish.CopyWait;
import org.nonos.mesh.ctl.view.ProgressBar;
import picocli.CommandLine.Option;

/** Has {@code capsule publish --as} wait for a copy on another node before it moves the label. */
final class CopyWaitOptions {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    @Option(
            names = "--wait",
            description =
                    "With --as, move the label only when another node has the whole release and serves it. A node"
                            + " that runs mesh seed LABEL.ZONE --follow or mesh follow --listed, or a listed site, fetches the release for that. With --public, it counts only if mesh rollout accept lists it.")
    boolean waits;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = TypedDuration.class,
            description = "With --wait, give up after this time and leave the label as it is (default: 10min).")
    @Nullable
    Duration timeout;

    /** Refuses options that do not go together. Call this before anything is published. */
    void check(boolean hasLabel) {
        if (waits && !hasLabel) {
            throw new CtlFailure(ExitCode.USAGE, "--wait delays the move of a label, so it needs --as LABEL.ZONE");
        }
        if (timeout != null && !waits) {
            throw new CtlFailure(ExitCode.USAGE, "--timeout applies only with --wait");
        }
    }

    /**
     * Returns the addresses of other nodes that serve the capsule. Without {@code --wait}, it returns none at once.
     *
     * @throws CtlFailure with the status 75 if the time is over
     */
    List<String> await(GuardedLabel label, CapsuleJson capsule, boolean showsBars) {
        return await(label, capsule.capsuleId(), CopyWait.Subject.release(capsule.length()), showsBars);
    }

    /** The approvals go first, because a seed that requires them fetches no release without them. */
    void awaitApprovals(GuardedLabel label, ApprovalJson approval, boolean showsBars) {
        await(label, approval.companionId(), CopyWait.Subject.APPROVALS, showsBars);
    }

    private List<String> await(GuardedLabel label, String capsuleId, CopyWait.Subject subject, boolean showsBars) {
        if (!waits) {
            return List.of();
        }
        Polling polling = new Polling(200, 1_000);
        try (ProgressBar bar = ProgressBar.logging(showsBars, "copying")) {
            CopyWait wait = new CopyWait(
                    new CopyWait.Target(
                            label.name(),
                            !label.isPrivate() && !label.begun().closed(),
                            () -> label.zone().map(ZoneJson::link)),
                    capsuleId,
                    subject,
                    Objects.requireNonNullElse(timeout, DEFAULT_TIMEOUT),
                    bar,
                    System.err);
            return wait.run(
                    () -> label.client().send(CandidateApi.propose(label.name().text(), capsuleId)),
                    polling::elapsedMillis,
                    polling::pause);
        }
    }
}
