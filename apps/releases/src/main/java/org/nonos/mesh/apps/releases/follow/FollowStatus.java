package org.nonos.mesh.apps.releases.follow;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.approval.ApprovalGate;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.report.FollowerDetails;
import org.nonos.mesh.rollout.writer.FollowSpec;

/**
 * Describes one follow. The list of follows, the findings, the metrics and the publisher's reports are all made from it.
 *
 * @param declared whether the follow comes from the node's settings
 * @param folder is present if a command writes the releases to a folder
 * @param approvals is present if the follow requires approvals
 * @param waitsFor says why the follow does not switch although no delay holds it
 * @param answered holds the requests for a fresh report since which the follow has shown that it is alive
 */
public record FollowStatus(
        FollowSpec spec,
        boolean declared,
        RolloutStatus rollout,
        Optional<Folder> folder,
        Optional<ApprovalGate.Standing> approvals,
        Optional<String> waitsFor,
        List<Long> answered) {

    /**
     * Identifies a command's folder without its path or its link.
     *
     * @param silent whether the command has stopped calling the node
     * @param lasting is false for a single round
     * @param shared whether the folder follows a shared folder, and not a label
     * @param claim is {@link FollowerDetails#claim}
     * @param warning says what the folder's operator must put right although the release runs
     */
    public record Folder(
            String jobId,
            String name,
            boolean silent,
            boolean lasting,
            boolean shared,
            int claim,
            Optional<String> warning) {}

    public String name() {
        return folder.map(Folder::name).orElseGet(spec.name()::text);
    }

    public boolean isShared() {
        return folder.filter(Folder::shared).isPresent();
    }

    public String action() {
        return folder.isPresent() ? FollowJson.FOLDER : spec.action();
    }

    /** A release that is ready and waits for its turn counts as waiting. */
    public RolloutStatus.Phase phase() {
        return waitsFor.isPresent() && rollout.phase() == RolloutStatus.Phase.FETCHING && folder.isPresent()
                ? RolloutStatus.Phase.WAITING
                : rollout.phase();
    }

    /** Says why the follow has refused the approvals that the label carries now. */
    public Optional<String> approvalProblem() {
        return approvals
                .flatMap(ApprovalGate.Standing::refusal)
                .map(it -> "The label's approvals are refused: " + it.replaceAll("\\p{C}", " ") + ".");
    }

    FollowerDetails details(Optional<Bytes32> refused) {
        return new FollowerDetails(
                folder.map(Folder::lasting).orElse(true),
                spec.replica(),
                0,
                refused.map(FollowerDetails::brief).orElse(0L),
                folder.map(Folder::claim).orElse(0),
                answered,
                approvals.map(it -> new FollowerDetails.Approvals(
                        FollowerDetails.brief(it.companion()),
                        it.refusal().isPresent(),
                        FollowerDetails.brief(it.policy()),
                        it.expiresAtMillis() / 1_000)));
    }
}
