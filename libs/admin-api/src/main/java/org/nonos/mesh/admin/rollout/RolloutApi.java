package org.nonos.mesh.admin.rollout;

import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.capsule.CapsuleApi;

/**
 * These calls manage the releases of one label, on the node that owns its zone. A name is {@code LABEL.ZONE}, as in
 * {@code stable.shop}. No answer contains the zone's link.
 *
 * <p>To publish, call {@link #upload} and then {@link #release}. A client that has slow work to do first calls {@link #begin}
 * before that work, and can call {@link #check} to learn of a refusal before it uploads.
 */
public final class RolloutApi {
    /** As a value of {@code retain}, this keeps every release. */
    public static final int RETAIN_ALL = 0;

    /** This is the highest value of {@code retain}. */
    public static final int MAX_RETAIN = 200;

    private static final Duration UPLOAD_TIMEOUT = Duration.ofDays(1);

    /** A move of a label waits for its patches, and for those of the releases before it. */
    public static final Duration MOVE_TIMEOUT = Duration.ofDays(1);

    private RolloutApi() {}

    /** Lists this node's labels that have had a release. */
    public static PagedList<RolloutJson> list() {
        return new PagedList<>(RolloutJson.class, "rollouts");
    }

    /** Lists the label's revisions. */
    public static Call<ReleaseHistoryJson> history(String name) {
        return Call.get(ReleaseHistoryJson.class, "rollouts/{name}/history", name);
    }

    /** Marks the beginning of a publish, which decides its order among the label's other changes. */
    public static Call<PublishTicketJson> begin(String name) {
        return Call.post(PublishTicketJson.class, "rollouts/{name}/begin", name)
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /** Refuses a release as {@link #release} would, and makes room for its upload. */
    public static Call<NoContent> check(String name, PlannedReleaseJson planned) {
        return Call.post(NoContent.class, "rollouts/{name}/check", name)
                .json(planned)
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /**
     * Publishes a capsule for the label, but does not move the label.
     *
     * @param proof is the result of {@code AttachedProof.encode()} in the proof library
     * @param ticket comes from {@link #begin}; without it, the publish begins with this call
     */
    public static Call<UploadedJson> upload(
            String name,
            HttpRequest.BodyPublisher content,
            String capsuleName,
            String version,
            int dataShards,
            byte @Nullable [] proof,
            @Nullable Long ticket) {
        return Call.post(UploadedJson.class, "rollouts/{name}/capsules", name)
                .query("capsuleName", capsuleName)
                .query("version", version)
                .query("dataShards", dataShards, CapsuleApi.DEFAULT_DATA_SHARDS)
                .query(
                        "proof",
                        proof == null
                                ? null
                                : Base64.getUrlEncoder().withoutPadding().encodeToString(proof))
                .query("ticket", ticket)
                .bytes(content)
                .timeout(UPLOAD_TIMEOUT);
    }

    /** Chooses whether an {@link #upload} or {@link #stageApprovals} is public. Without this, it is private in an open mesh. */
    public static <T> Call<T> withPublic(Call<T> call, boolean isPublic) {
        return call.query("public", isPublic);
    }

    /** Changes an {@link #upload} so that its content consists of pieces that copy from an earlier release, and make {@code length} bytes. */
    public static Call<UploadedJson> withBase(Call<UploadedJson> upload, String baseId, long length) {
        return upload.query("base", baseId).query("length", length);
    }

    /**
     * Makes the patches for {@link #release} in advance, so that no request lasts long. Each call takes about a second. Repeat it until
     * the answer is finished, because the node drops the work after 30 seconds without a call.
     */
    public static Call<PatchProgressJson> preparePatches(String name, NewReleaseJson release) {
        return Call.post(PatchProgressJson.class, "rollouts/{name}/patches", name)
                .json(release)
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /** Does the same. With {@code updateOnly}, the compressed copy for first downloads may be left until the label has moved. */
    public static Call<PatchProgressJson> preparePatches(String name, NewReleaseJson release, boolean updateOnly) {
        return preparePatches(name, release).query("updateOnly", updateOnly, false);
    }

    /** Shows the progress of the patches that the node is making now, for any label. */
    public static Call<PatchProgressJson> patchProgress() {
        return Call.get(PatchProgressJson.class, "patches/progress");
    }

    /** Points the label at a capsule from {@link #upload}. The zone is created if its name is new. */
    public static Call<LabelMoveJson> release(String name, NewReleaseJson release) {
        return Call.post(LabelMoveJson.class, "rollouts/{name}/releases", name)
                .json(release)
                .timeout(MOVE_TIMEOUT);
    }

    /** Points the label at an earlier release. Repeating the call changes nothing, unless the label has moved in between; {@code ifCurrent} guards against that. */
    public static Call<LabelMoveJson> undo(String name, UndoJson undo) {
        return Call.post(LabelMoveJson.class, "rollouts/{name}/undo", name)
                .json(undo)
                .timeout(Call.LONG_TIMEOUT);
    }

    /** Points the label at the capsule that another label of this node names. */
    public static Call<LabelMoveJson> promote(String name, PromotionJson promotion) {
        return Call.post(LabelMoveJson.class, "rollouts/{name}/promote", name)
                .json(promotion)
                .timeout(MOVE_TIMEOUT);
    }

    /** Returns what a request for approval must name. The zone is created if its name is new. */
    public static Call<ApprovalBasisJson> beginApproval(String name) {
        return Call.post(ApprovalBasisJson.class, "rollouts/{name}/approval-requests", name)
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /** Verifies approvals before an upload, and publishes their encrypted capsule. The call that moves the label needs them again. */
    public static Call<ApprovalJson> stageApprovals(String name, ApprovalsJson approvals) {
        return Call.post(ApprovalJson.class, "rollouts/{name}/approvals", name)
                .json(approvals)
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }
}
