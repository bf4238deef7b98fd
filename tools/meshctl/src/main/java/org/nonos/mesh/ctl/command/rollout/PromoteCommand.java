package org.nonos.mesh.ctl.command.rollout;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.rollout.PromotionJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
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
                "Points a label at the release that another label names, unless that release has failed or was undone.")
final class PromoteCommand implements Callable<Integer> {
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
        LabelName name = RolloutCommand.name(to);
        PromotionJson promotion = new PromotionJson(
                RolloutCommand.name(from).text(),
                retain.count(),
                shrink.allowed,
                missing.allowed,
                patches.noPatches(),
                approval.texts(),
                ifComplete ? Boolean.TRUE : null,
                capsule,
                retry.capsule);
        return RolloutCommand.move(node, name, approval, RolloutApi.promote(name.text(), promotion));
    }
}
