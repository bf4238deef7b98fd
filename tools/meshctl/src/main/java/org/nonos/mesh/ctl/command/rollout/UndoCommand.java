package org.nonos.mesh.ctl.command.rollout;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.rollout.UndoJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.option.ApprovalOption;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.ReleaseOptions;
import org.nonos.mesh.rollout.follow.LabelName;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "undo",
        mixinStandardHelpOptions = true,
        description = "Points a label back at its previous release, or at another one of its history. It goes to a"
                + " release that has failed only if you name that release. Repeating the command changes nothing.")
final class UndoCommand implements Callable<Integer> {
    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(paramLabel = "LABEL.ZONE", description = RolloutCommand.LABEL)
    String label = "";

    @Option(
            names = "--to-revision",
            paramLabel = "N",
            description = "Go back to this revision of mesh rollout history.")
    @Nullable
    Long revision;

    @Option(names = "--to", paramLabel = "ID", description = "Go back to this capsule. Its short id is enough.")
    @Nullable
    String capsule;

    @Option(
            names = "--last-good",
            description = "Go to the newest release whose rollout has completed. Repeating this changes nothing.")
    boolean lastGood;

    @Option(
            names = "--if-current",
            paramLabel = "ID",
            description =
                    "Take back only this capsule, and refuse if the label has moved on to another. Its short id is enough.")
    @Nullable
    String ifCurrent;

    @Mixin
    ReleaseOptions.Missing missing = new ReleaseOptions.Missing();

    @Mixin
    ReleaseOptions.Patches patches = new ReleaseOptions.Patches();

    @Mixin
    ApprovalOption approval = new ApprovalOption();

    @Override
    public Integer call() {
        if ((revision != null && capsule != null) || (lastGood && (revision != null || capsule != null))) {
            throw new CtlFailure(ExitCode.USAGE, "choose one of --to-revision, --to and --last-good");
        }
        LabelName name = RolloutCommand.name(label);

        return RolloutCommand.move(
                node,
                name,
                approval,
                RolloutApi.undo(
                        name.text(),
                        new UndoJson(
                                revision,
                                capsule,
                                missing.allowed,
                                patches.noPatches(),
                                approval.texts(),
                                lastGood ? Boolean.TRUE : null,
                                ifCurrent)));
    }
}
