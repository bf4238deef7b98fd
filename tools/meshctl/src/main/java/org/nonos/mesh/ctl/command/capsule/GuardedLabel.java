package org.nonos.mesh.ctl.command.capsule;

import java.net.http.HttpRequest;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongConsumer;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.rollout.ApprovalJson;
import org.nonos.mesh.admin.rollout.ApprovalsJson;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.rollout.NewReleaseJson;
import org.nonos.mesh.admin.rollout.PlannedReleaseJson;
import org.nonos.mesh.admin.rollout.PublishTicketJson;
import org.nonos.mesh.admin.rollout.RolloutApi;
import org.nonos.mesh.admin.rollout.UploadedJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.RefusalCode;
import org.nonos.mesh.ctl.publish.PatchWait;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.proof.attached.AttachedProof;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.rollout.follow.LabelName;

/** Publishes with the calls below {@code /rollouts/LABEL.ZONE}, which a token for that label may make. */
record GuardedLabel(NodeClient client, LabelName name, LabelOptions options, PublishTicketJson begun) {

    /** Refuses a zone that is somebody else's before anything is published. */
    static GuardedLabel begin(NodeClient client, LabelName name, LabelOptions options) {
        return new GuardedLabel(client, name, options, client.send(RolloutApi.begin(name.text())));
    }

    boolean isPrivate() {
        return !options.isPublic && !begun.closed();
    }

    /** The choice is always sent in an open mesh, so a node that cannot keep a release private refuses the call. */
    private <T> Call<T> withVisibility(Call<T> call) {
        return begun.closed() ? call : RolloutApi.withPublic(call, options.isPublic);
    }

    /** Returns the name of the label's latest capsule. */
    Optional<String> capsuleName() {
        return Optional.ofNullable(begun.capsuleName());
    }

    /** Has the node verify the approvals before anything is uploaded, and refuses a label that lacks those that it needs. */
    Optional<ApprovalJson> stageApprovals() {
        if (begun.needsApprovals() && !options.approval.isGiven()) {
            throw new CtlFailure(
                    ExitCode.UNPROVEN,
                    "nothing was published, because " + name.text()
                            + " needs approvals; ask for them with mesh approval request, and give each with --approval."
                            + " If no server requires them any more, end that with mesh zone unset "
                            + name.zone().text() + " " + name.label().text() + Companion.LABEL_ENDING);
        }

        return Optional.ofNullable(options.approval.texts())
                .map(it -> client.send(withVisibility(RolloutApi.stageApprovals(name.text(), new ApprovalsJson(it)))));
    }

    /**
     * Refuses a release before its upload, and makes room for it.
     *
     * @param bytes is negative if the length is unknown
     * @param files is empty for a single file, which may be an archive whose members only the node counts
     */
    void check(long bytes, OptionalInt files) {
        client.send(RolloutApi.check(
                name.text(),
                new PlannedReleaseJson(
                        begun.ticket(),
                        bytes < 0 ? null : bytes,
                        files.isPresent() ? files.getAsInt() : null,
                        options.retain.count(),
                        options.shrink.allowed,
                        options.allowOlder)));
    }

    Answer<?> upload(CapsuleHeader header, Source source, LongConsumer progress) {
        try {
            return source.upload(client, body -> withVisibility(uploadOf(header, source, body)), progress);
        } catch (NodeRefusal e) {
            if (NodeRefusal.hasCode(e, RefusalCode.UNKNOWN_PARAMETER)) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        "nothing was published, because the node is older than this command and cannot keep a release private; upgrade the node");
            }
            if (source.base().isPresent() && NodeRefusal.hasCode(e, RefusalCode.STALE_BASE)) {
                throw new BaseRefused(e);
            }
            throw e;
        }
    }

    private Call<UploadedJson> uploadOf(CapsuleHeader header, Source source, HttpRequest.BodyPublisher body) {
        Call<UploadedJson> whole = RolloutApi.upload(
                name.text(),
                body,
                header.name(),
                header.version(),
                header.dataShards(),
                header.proof().map(AttachedProof::encode).orElse(null),
                begun.ticket());
        return source.base()
                .map(it -> RolloutApi.withBase(whole, it.hex(), source.length()))
                .orElse(whole);
    }

    /** The node cannot complete an upload from the earlier capsule. */
    static final class BaseRefused extends CtlFailure {
        private static final long serialVersionUID = 1L;

        BaseRefused(NodeRefusal refusal) {
            super(refusal.exitCode(), String.valueOf(refusal.getMessage()));
        }
    }

    /**
     * Has the node make the release's patches, and returns the reason if one is missing.
     *
     * @param all is false if the compressed copy for first downloads may follow after the move
     */
    Optional<String> makePatches(String capsuleId, boolean all, boolean showsBars) {
        return options.patches.off
                ? Optional.empty()
                : new PatchWait(client, showsBars).prepare(name, release(capsuleId, false), all);
    }

    /** Waits until the node's next proof cycle has begun. */
    void awaitNextCycle() {
        long millis = client.send(RolloutApi.begin(name.text())).nextCycleInMillis();
        System.err.println("this release has just failed; to have the servers try it again, it is published anew in "
                + Durations.formatRounded(millis));
        Polling.every(millis + 1).pause();
    }

    private NewReleaseJson release(String capsuleId, boolean noPatches) {
        return new NewReleaseJson(
                capsuleId,
                options.retain.count(),
                options.shrink.allowed,
                options.allowOlder,
                noPatches ? true : null,
                options.approval.texts(),
                options.retry.capsule);
    }

    /** @param patchProblem comes from {@link #makePatches}, and keeps the node from repeating work that has just failed */
    LabelOutcome pointAt(String capsuleId, Optional<String> patchProblem) {
        LabelMoveJson move = client.send(
                RolloutApi.release(name.text(), release(capsuleId, options.patches.off || patchProblem.isPresent())));
        return new LabelOutcome(
                name,
                Optional.of(move),
                zone(),
                move.zoneCreated(),
                move.undelivered(),
                move.incomplete(),
                move.lastsUntilMillis(),
                patchProblem.or(() -> Optional.ofNullable(move.patchProblem())));
    }

    /** A publish token may not read the zone. The label has moved by now, so no failure here may fail the command. */
    Optional<ZoneJson> zone() {
        try {
            return Optional.of(client.send(ZoneApi.show(name.zone().text())));
        } catch (CtlFailure e) {
            return Optional.empty();
        }
    }
}
