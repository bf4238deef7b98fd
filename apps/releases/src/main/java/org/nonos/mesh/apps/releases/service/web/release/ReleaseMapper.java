package org.nonos.mesh.apps.releases.service.web.release;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.capsule.Visibility;
import org.nonos.mesh.admin.rollout.ApprovalJson;
import org.nonos.mesh.admin.rollout.LabelMoveJson;
import org.nonos.mesh.admin.rollout.PatchProgressJson;
import org.nonos.mesh.admin.rollout.ReleaseCostJson;
import org.nonos.mesh.admin.rollout.RevisionJson;
import org.nonos.mesh.approval.Policy;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.approval.ReleaseStatement;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.releases.label.PatchStore;
import org.nonos.mesh.apps.releases.label.ReleaseCost;
import org.nonos.mesh.apps.releases.label.Revision;
import org.nonos.mesh.apps.releases.node.LabelApprovals;
import org.nonos.mesh.apps.releases.node.ReleaseService;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.gateway.service.realm.RealmService;
import org.nonos.mesh.rollout.follow.LabelName;
import reactor.core.publisher.Mono;

/** Translates between JSON and the releases of a label. Its answers never contain the zone's link. */
final class ReleaseMapper {
    private ReleaseMapper() {}

    static LabelName name(@Nullable String typed) {
        return ZoneFailure.require(
                LabelName.parse(Objects.requireNonNullElse(typed, "")), ZoneFailure.Reason.BAD_INPUT);
    }

    /** Returns whether a new release is private. Unless the request decides, it is so in an open mesh. */
    static boolean isPrivate(@Nullable Boolean wantsPublic, RealmService realm) {
        return !Objects.requireNonNullElse(wantsPublic, realm.isClosed());
    }

    /** JSON can put a null into a list, which is then refused like any other text that is no approval. */
    static List<String> texts(@Nullable List<String> approvals) {
        return approvals == null
                ? List.of()
                : approvals.stream().map(it -> Objects.toString(it, "")).toList();
    }

    static MoveOptions options(
            @Nullable Integer retain,
            @Nullable Boolean allowShrink,
            @Nullable Boolean allowOlder,
            @Nullable Boolean allowMissing) {
        return new MoveOptions(
                Optional.ofNullable(retain),
                Boolean.TRUE.equals(allowShrink),
                Boolean.TRUE.equals(allowOlder),
                Boolean.TRUE.equals(allowMissing));
    }

    static RevisionJson of(ReleaseService.Entry entry) {
        Revision revision = entry.revision();
        return new RevisionJson(
                revision.number(),
                revision.atMillis(),
                revision.capsule().hex(),
                revision.contents().version(),
                revision.contents().bytes(),
                revision.cause().name().toLowerCase(Locale.ROOT),
                revision.source(),
                entry.current(),
                entry.held(),
                of(revision.cost()),
                revision.outcome() == Revision.Outcome.UNKNOWN ? null : JsonEnums.text(revision.outcome()),
                entry.isPrivate().map(Visibility::of).orElse(null));
    }

    private static @Nullable ReleaseCostJson of(ReleaseCost cost) {
        return cost.equals(ReleaseCost.UNKNOWN)
                ? null
                : new ReleaseCostJson(cost.updateBytes(), cost.firstDownloadBytes(), cost.unpatchedBytes());
    }

    static ApprovalJson of(LabelApprovals.Carried carried) {
        Policy policy = carried.approvals().chain().newest();
        ReleaseStatement statement = carried.approvals().statement();
        ReleaseContent content = statement.content();
        return new ApprovalJson(
                policy.name(),
                policy.threshold(),
                policy.members().size(),
                content.name(),
                content.version(),
                content.dataShards(),
                content.length(),
                content.shardRoot().hex(),
                statement.requestedAtMillis(),
                statement.expiresAtMillis(),
                carried.companion().hex());
    }

    static PatchProgressJson of(PatchStore.Progress progress) {
        return new PatchProgressJson(
                progress.finished(),
                progress.queued(),
                progress.doneBytes(),
                progress.totalBytes(),
                textOrNull(progress.problem()));
    }

    static Mono<LabelMoveJson> move(
            String typed,
            Supplier<MoveOptions> options,
            @Nullable Boolean noPatches,
            BiFunction<LabelName, MoveOptions, ReleaseService.Moved> work) {
        return ZoneCalls.cancellable(cancelled -> {
            LabelName name = name(typed);
            ReleaseService.Moved moved =
                    work.apply(name, options.get().withPatches(!Boolean.TRUE.equals(noPatches), cancelled));
            OwnerService.View view = moved.zone().view();
            boolean incomplete = view.status().state() == ZoneStatus.State.WAITING
                    || view.status().isIncomplete()
                    || !view.labels().isProtected();
            return new LabelMoveJson(
                    name.text(),
                    of(moved.entry()),
                    moved.changed(),
                    moved.retain(),
                    moved.pruned(),
                    moved.zone().created(),
                    view.labels().undelivered(),
                    incomplete,
                    view.labels().lastsUntilMillis(),
                    textOrNull(moved.zone().patchProblem()),
                    moved.failedUnder().map(LabelName::text).orElse(null));
        });
    }

    private static @Nullable String textOrNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
