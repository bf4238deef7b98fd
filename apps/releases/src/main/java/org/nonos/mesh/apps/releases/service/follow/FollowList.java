package org.nonos.mesh.apps.releases.service.follow;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.FollowJsonBuilder;
import org.nonos.mesh.admin.follow.FollowedVersionJson;
import org.nonos.mesh.apps.releases.follow.FolderTable;
import org.nonos.mesh.apps.releases.follow.FollowStatus;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.sharing.service.zone.FollowedLabels;
import org.nonos.mesh.gateway.service.feature.FollowedReleases;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutState;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.ListenAddress;
import org.nonos.mesh.zone.Label;

/** The one list of all follows: the node's own sites and seeds, and the folders that commands write. Its calls do not block. */
public final class FollowList implements FollowedLabels, FollowedReleases {
    private static final String SEE_JOB = "The folder is not up to date; mesh service jobs says why.";

    private final FollowTable table;
    private final FolderTable folders;
    private final Function<String, Optional<String>> addresses;
    private final Function<FollowSpec, Optional<Bytes32>> zones;

    /**
     * @param addresses returns the address at which the follow of this name is served
     * @param zones returns the zone that a follow's link or name stands for now
     */
    FollowList(
            FollowTable table,
            FolderTable folders,
            Function<String, Optional<String>> addresses,
            Function<FollowSpec, Optional<Bytes32>> zones) {
        this.table = table;
        this.folders = folders;
        this.addresses = addresses;
        this.zones = zones;
    }

    /** Returns all follows in the order of their names. A site or seed comes before the folders of the same name. */
    public List<FollowJson> all() {
        return statuses()
                .map(this::describe)
                .sorted(Comparator.comparing(FollowJson::name)
                        .thenComparing(it -> Objects.requireNonNullElse(it.jobId(), "")))
                .toList();
    }

    private Stream<FollowStatus> statuses() {
        return Stream.concat(table.statuses().stream(), folders.statuses().stream());
    }

    public FollowJson describe(FollowStatus follow) {
        boolean dormant = table.isDormant() && follow.folder().isEmpty();
        RolloutStatus status = follow.rollout();
        RolloutState state = status.state();
        Optional<RolloutFailure> problem = dormant ? Optional.empty() : status.problem();
        FollowJsonBuilder described = new FollowJsonBuilder()
                .name(follow.name())
                .action(follow.action())
                .declared(follow.declared())
                .listed(follow.spec().terms().listed())
                .state(JsonEnums.text(dormant ? RolloutStatus.Phase.RESOLVING : follow.phase()))
                .wanted(version(state.wanted()))
                .running(version(status.running()))
                .previous(version(state.previous()))
                .address(addresses
                        .apply(follow.name())
                        .filter(_ -> follow.folder().isEmpty())
                        .orElse(null))
                .switchAtMillis(status.switchAtMillis())
                .switchedAtMillis(state.sinceMillis())
                .confirmedAtMillis(state.seen().confirmedAtMillis())
                .expiresAtMillis(state.seen().expiresAtMillis())
                .stale(status.stale())
                .problem(problem.map(RolloutFailure::sentence).orElse(null))
                .problemCode(problem.map(RolloutFailure::code).orElse(null))
                .lookupProblem(
                        dormant
                                ? FollowTable.DORMANT
                                : status.lookupProblem()
                                        .map(RolloutFailure::sentence)
                                        .orElse(null))
                .require(follow.spec().terms().required())
                .suspended(version(status.suspended()))
                .behindSinceMillis(status.behindSinceMillis())
                .expiresSoon(RolloutStatus.expiresSoon(
                        state.seen().signedAtMillis(),
                        state.seen().expiresAtMillis(),
                        status.clocks().wallMillis()))
                .switches(status.switches())
                .waitsFor(follow.waitsFor().orElse(null))
                .approvalProblem(follow.approvalProblem().orElse(null))
                .direct(follow.spec().direct())
                .listen(follow.spec().listen().map(ListenAddress::text).orElse(null))
                .folder(follow.spec().folder().orElse(null))
                .options(follow.folder().isPresent() ? null : follow.spec().options())
                .hasLink(
                        follow.folder().isPresent()
                                ? null
                                : follow.spec().link().isPresent())
                .jobId(follow.folder().map(FollowStatus.Folder::jobId).orElse(null));
        if (follow.isShared()) {
            // The read-only token can read this list, and must learn neither a shared folder's content nor the names of
            // its files.
            described = described
                    .wanted(null)
                    .running(null)
                    .previous(null)
                    .problem(problem.map(_ -> SEE_JOB).orElse(null))
                    .lookupProblem(status.lookupProblem().map(_ -> SEE_JOB).orElse(null));
        }
        return follow.folder().filter(FollowStatus.Folder::silent).isPresent()
                ? silenced(described)
                : described.build();
    }

    /** A command that was killed stays listed as failed, because its folder is no longer updated. */
    private static FollowJson silenced(FollowJsonBuilder follow) {
        FollowJson it = follow.build();
        String stopped = "The command that writes the folder no longer runs; start it again, or run mesh capsule stop "
                + it.name() + ".";
        return follow.state(JsonEnums.text(FollowJson.State.FAILED))
                .problem(Objects.requireNonNullElse(it.problem(), stopped))
                .problemCode(Objects.requireNonNullElse(it.problemCode(), ErrorCodes.FOLLOW_BLOCKED))
                .build();
    }

    private static @Nullable FollowedVersionJson version(Optional<Release> release) {
        return release.map(it -> new FollowedVersionJson(
                        it.capsule().hex(),
                        it.details().version(),
                        it.version().revision(),
                        it.details().approvalExpiresAtMillis()))
                .orElse(null);
    }

    @Override
    public boolean has(String label, String capsuleId) {
        return statuses()
                .filter(it -> !it.isShared()
                        && it.name().equals(label)
                        && it.rollout().running().isPresent())
                .flatMap(it -> Stream.concat(it.rollout().running().stream(), it.rollout().state().previous().stream()))
                .anyMatch(it -> it.capsule().hex().equals(capsuleId));
    }

    @Override
    public Optional<String> secretNameOf(String follow) {
        return table.statuses().stream()
                .map(FollowStatus::spec)
                .filter(it -> it.name().text().equals(follow))
                .findFirst()
                .map(it -> it.link()
                        .map(link ->
                                it.name().label().text() + "." + link.address().secretText())
                        .orElse(follow));
    }

    /** If several follows have the same label, a site or seed decides before a folder. */
    @Override
    public Optional<Followed> find(Bytes32 zoneHash, Label label) {
        return statuses()
                .filter(it -> !it.isShared() && it.spec().name().label().equals(label))
                .filter(it -> it.rollout().state().seen().zone().equals(zoneHash)
                        || (it.folder().isEmpty() && zones.apply(it.spec()).equals(Optional.of(zoneHash))))
                .map(it -> new Followed(
                        it.name(),
                        it.rollout()
                                .accepted()
                                .filter(release -> release.zone().equals(zoneHash))
                                .map(Release::capsule),
                        problemForBrowsers(it)))
                .findFirst();
    }

    /** A folder's problem may name local files, so it is left out. */
    private Optional<String> problemForBrowsers(FollowStatus follow) {
        return (table.isDormant()
                        ? Optional.of(FollowTable.DORMANT)
                        : follow.rollout().problem().map(RolloutFailure::sentence))
                .filter(_ -> follow.folder().isEmpty());
    }
}
