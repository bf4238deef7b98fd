package org.nonos.mesh.ctl.command.capsule;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongConsumer;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.rollout.ApprovalJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.zone.follow.LabelName;

/** Makes the calls of {@code capsule publish --as}, which depend on the node's release. */
sealed interface PublishedLabel permits GuardedLabel, LegacyLabel {
    /** A capsule cannot be recalled, so this refuses a zone that is somebody else's before anything is published. */
    static PublishedLabel begin(NodeClient client, LabelName name, LabelOptions options) {
        try {
            return new GuardedLabel(client, name, options, client.send(RolloutApi.begin(name.text())));
        } catch (NodeRefusal e) {
            // An older node lacks the path. A withdrawn zone gives the same exit status, but has a code of its own.
            if (e.exitCode() != ExitCode.NOT_FOUND || NodeRefusal.hasCode(e, RefusalCode.LINK_WITHDRAWN)) {
                throw e;
            }
            if (options.approval.isGiven()) {
                throw new CtlFailure(ExitCode.FAILED, "the node is too old for --approval; upgrade it");
            }
            return LegacyLabel.begin(client, name, options);
        }
    }

    /** Returns the name of the label's latest capsule. */
    Optional<String> capsuleName();

    /** Has the node verify the approvals before anything is uploaded, and refuses a label that lacks those that it needs. */
    default Optional<ApprovalJson> stageApprovals() {
        return Optional.empty();
    }

    /**
     * Refuses a release before its upload, and makes room for it.
     *
     * @param bytes is negative if the length is unknown
     * @param files is empty for a single file, which may be an archive whose members only the node counts
     */
    void check(long bytes, OptionalInt files);

    /** Returns an answer that has the fields of {@code UploadedJson}. */
    Answer<?> upload(CapsuleHeader header, Source source, LongConsumer progress);

    /**
     * Has the node make the release's patches, and returns the reason if one is missing.
     *
     * @param all is false if the compressed copy for first downloads may follow after the move
     */
    Optional<String> makePatches(String capsuleId, boolean all, boolean showsBars);

    /** @param patchProblem comes from {@link #makePatches}, and keeps the node from repeating work that has just failed */
    LabelOutcome pointAt(String capsuleId, Optional<String> patchProblem);
}
