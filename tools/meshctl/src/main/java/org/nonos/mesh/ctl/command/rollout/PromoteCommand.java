package org.nonos.mesh.ctl.command.rollout;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.rollout.PromotionJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.option.ApprovalOption;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.ReleaseOptions;
import org.nonos.mesh.rollout.follow.LabelName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "promote",
        mixinStandardHelpOptions = true,
        description =
                "Points a label at the release that another label names, unless that release has failed or was undone. It first waits up to ten minutes for the servers that report on the other label.")
final class PromoteCommand implements Callable<Integer> {
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);
    private static final long POLL_MILLIS = 2_000;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(index = "0", paramLabel = "FROM", description = "The label that names the release, as in canary.shop.")
    String from = "";

    @Parameters(index = "1", paramLabel = "TO", description = "The label to move, as in stable.shop.")
    String to = "";

    @Option(
            names = "--if-complete",
            description = "Refuse a release whose rollout under the first label has not completed.")
    boolean ifComplete;

    @Option(names = "--now", description = "Do not wait for the servers of the first label.")
    boolean now;

    @Option(
            names = "--capsule",
            paramLabel = "ID",
            description = "Refuse if the first label names another capsule than this one. Its short id is enough.")
    @Nullable
    String capsule;

    @Mixin
    ReleaseOptions.Retry retry = new ReleaseOptions.Retry();

    @Mixin
    ReleaseOptions.Retain retain = new ReleaseOptions.Retain();

    @Mixin
    ReleaseOptions.Shrink shrink = new ReleaseOptions.Shrink();

    @Mixin
    ReleaseOptions.Missing missing = new ReleaseOptions.Missing();

    @Mixin
    ReleaseOptions.Patches patches = new ReleaseOptions.Patches();

    @Mixin
    ApprovalOption approval = new ApprovalOption();

    @Override
    public Integer call() {
        if (now && ifComplete) {
            throw new CtlFailure(ExitCode.USAGE, "give either --now or --if-complete");
        }
        Polling polling = Polling.every(POLL_MILLIS);
        for (boolean first = true; ; first = false) {
            try {
                return promote();
            } catch (NodeRefusal e) {
                if (ifComplete || !NodeRefusal.hasCode(e, RefusalCode.ROLLOUT_INCOMPLETE)) {
                    throw e;
                }
                if (polling.hasLasted(MAX_WAIT)) {
                    throw new CtlFailure(ExitCode.TRY_LATER, String.valueOf(e.getMessage()));
                }
                if (first) {
                    capsule = capsule == null ? presentRelease() : capsule;
                    System.err.println("waiting until the servers of "
                            + RolloutCommand.name(from).text() + " have tried the release; --now does not wait");
                }
                polling.pause();
            }
        }
    }

    /** A release that is published during the wait is not the one that the user has meant. */
    private @Nullable String presentRelease() {
        try (NodeClient client = node.connect()) {
            return client.send(RolloutApi.history(RolloutCommand.name(from).text()))
                    .revisions()
                    .getLast()
                    .capsuleId();
        } catch (CtlFailure _) {
            // A node that was started for the first attempt has ended with it.
            return null;
        }
    }

    private int promote() {
        LabelName name = RolloutCommand.name(to);
        PromotionJson promotion = new PromotionJson(
                RolloutCommand.name(from).text(),
                retain.count(),
                shrink.allowed,
                missing.allowed,
                patches.noPatches(),
                approval.texts(),
                ifComplete || now ? Boolean.valueOf(ifComplete) : null,
                capsule,
                retry.capsule,
                null);
        return RolloutCommand.move(node, name, approval, RolloutApi.promote(name.text(), promotion));
    }
}
