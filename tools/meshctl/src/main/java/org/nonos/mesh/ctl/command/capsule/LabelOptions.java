package org.nonos.mesh.ctl.command.capsule;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.option.ApprovalOption;
import org.nonos.mesh.ctl.option.ReleaseOptions;
import org.nonos.mesh.rollout.follow.LabelName;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** These options of {@code capsule publish} move a label to the new capsule. */
final class LabelOptions {
    @Option(
            names = "--as",
            paramLabel = "LABEL.ZONE",
            description = "Also point this label of your zone at the capsule, so that nodes which follow the label"
                    + " switch to it. The zone is created if it does not exist.")
    @Nullable
    String as;

    @Option(
            names = "--public",
            description =
                    "With --as, let every node of the mesh list and read the release. Otherwise only those who have the zone's link can, or in a closed mesh its members.")
    boolean isPublic;

    @Mixin
    ApprovalOption approval = new ApprovalOption();

    @Mixin
    ReleaseOptions.Retain retain = new ReleaseOptions.Retain();

    @Mixin
    ReleaseOptions.Shrink shrink = new ReleaseOptions.Shrink();

    @Mixin
    ReleaseOptions.Patches patches = new ReleaseOptions.Patches();

    @Option(
            names = "--allow-older",
            description = "Move the label even if a later publish or an undo has moved it since this command began.")
    boolean allowOlder;

    @Mixin
    ReleaseOptions.Retry retry = new ReleaseOptions.Retry();

    @Option(
            names = "--rescan",
            description =
                    "With --as, read and upload every file, even if its size, times and inode have not changed since the last publish.")
    boolean rescan;

    /** Returns the label, and refuses the other options if there is none. */
    Optional<LabelName> name() {
        if ((retain.count() != null || shrink.allowed || allowOlder || patches.off || retry.capsule != null)
                && as == null) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--retain, --retry, --no-patches, --allow-shrink and --allow-older apply only with --as");
        }
        if (approval.isGiven() && as == null) {
            throw new CtlFailure(ExitCode.USAGE, "approvals are for a label, so --approval needs --as LABEL.ZONE");
        }
        return Optional.ofNullable(as).map(it -> FollowOptions.name("--as", it));
    }
}
