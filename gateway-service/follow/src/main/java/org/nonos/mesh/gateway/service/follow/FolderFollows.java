package org.nonos.mesh.gateway.service.follow;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.follow.FolderReportJson;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.FollowJsonBuilder;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.gateway.follow.CapsuleHost;
import org.nonos.mesh.gateway.follow.FolderTable;
import org.nonos.mesh.gateway.follow.FollowClaims;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.zone.FollowedLabels;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.node.TypedNames;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.follow.LabelName;
import org.nonos.mesh.zone.rollout.RolloutFailure;
import org.nonos.mesh.zone.rollout.RolloutStatus;

/**
 * Lists the folders whose commands report by themselves: shared folders, and labels that a command of release 0.5.0 follows. It claims
 * their copies, and releases the copies of every folder that is listed neither here nor in the {@link FolderTable}.
 */
public final class FolderFollows {
    private static final int MAX_FOLDERS = 256;
    private static final int MAX_REPORT_CHARS = 32_768;
    private static final Pattern JOB_ID = Pattern.compile("[0-9a-f]{8}");
    private static final long SILENT_MILLIS = 3 * JobApi.REPORT_INTERVAL.toMillis();
    /** After the node's start, a command has this long to report again before its copies are released. */
    private static final long GRACE_MILLIS = 10 * Intervals.MINUTE;

    /**
     * @param zone the zone of the followed label, unless the folder is a shared one
     * @param signedAtMillis when the zone's head was signed, or 0 if this node does not have the head
     */
    private record Entry(
            String owner, FolderReportJson report, Optional<Bytes32> zone, long signedAtMillis, long atMillis) {}

    private final ZoneContext context;
    private final CapsuleHost host;
    final FolderTable table;
    private final ToLongFunction<Bytes32> signedAtMillis;
    private final long startedAtMillis;
    private final Map<String, Entry> byJob = new ConcurrentHashMap<>();

    /** @param signedAtMillis returns when the newest known head of a zone was signed */
    FolderFollows(ZoneContext context, CapsuleHost host, FolderTable table, ToLongFunction<Bytes32> signedAtMillis) {
        this.context = context;
        this.host = host;
        this.table = table;
        this.signedAtMillis = signedAtMillis;
        this.startedAtMillis = context.steadyMillis();
    }

    /** The installed version is only a spare copy, because the folder has its files. This call blocks. */
    public synchronized void put(String jobId, FolderReportJson report) {
        requireValid(jobId, report);
        FollowJson follow = report.follow();
        Optional<Bytes32> zone =
                Optional.ofNullable(report.zoneId()).map(it -> id(it.replaceFirst("^" + TypedNames.ZONE, "")));
        Set<Bytes32> needed =
                Stream.ofNullable(report.next()).map(FolderFollows::id).collect(Collectors.toSet());
        Set<Bytes32> spare = Stream.concat(Stream.ofNullable(follow.running()), Stream.ofNullable(follow.suspended()))
                .map(it -> id(it.capsuleId()))
                .collect(Collectors.toSet());
        Entry entry = new Entry(
                FollowClaims.folderOwner(jobId),
                report,
                zone,
                zone.map(signedAtMillis::applyAsLong).orElse(0L),
                context.steadyMillis());
        byJob.put(jobId, entry);
        table.unlist(jobId);
        try {
            host.claim(entry.owner(), needed, spare, false);
        } catch (RolloutFailure e) {
            throw CallFailure.away(e.sentence());
        }
    }

    private void requireValid(String jobId, FolderReportJson report) {
        FollowJson follow = report.follow();
        if (!JOB_ID.matcher(jobId).matches()
                || follow == null
                || follow.name() == null
                || !(LabelName.parse(follow.name())
                                .asOptional()
                                .filter(it -> it.text().equals(follow.name()))
                                .isPresent()
                        || follow.name().equals(FollowJson.folderName(jobId)))
                || !FollowJson.FOLDER.equals(follow.action())
                || !jobId.equals(follow.jobId())
                || follow.state() == null
                || report.toString().length() > MAX_REPORT_CHARS) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "A folder's report needs a follow with the action folder, a state, this job's id, and the name LABEL.ZONE or folder-ID.");
        }
        if (byJob.size() >= MAX_FOLDERS && !byJob.containsKey(jobId)) {
            throw CallFailure.conflict(
                    ErrorCodes.CONFLICT,
                    "This node lists " + MAX_FOLDERS
                            + " folders already; remove those that have ended with mesh capsule stop.");
        }
    }

    private static Bytes32 id(@Nullable String hex) {
        return Bytes32.parseHex(String.valueOf(hex))
                .asOptional()
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_ID, "An id in the report does not have 64 hexadecimal digits."));
    }

    /** Takes a folder of either kind off the list. This call blocks. */
    public synchronized void remove(String jobId) {
        boolean listed = listedJobs().anyMatch(jobId::equals);
        byJob.remove(jobId);
        table.unlist(jobId);
        if (listed) {
            release(() -> Stream.of(FollowClaims.folderOwner(jobId)));
        }
    }

    /** Forgets the reports of a folder that the node follows from now on. Its copies stay. */
    public void forgetReports(String jobId) {
        byJob.remove(jobId);
    }

    private Stream<String> listedJobs() {
        return Stream.concat(byJob.keySet().stream(), table.claimingJobs());
    }

    /** Releases the copies of folders that are no longer listed. This call blocks. */
    synchronized void sweep() {
        if (context.steadyMillis() - startedAtMillis > GRACE_MILLIS) {
            Set<String> listed = listedJobs().map(FollowClaims::folderOwner).collect(Collectors.toSet());
            release(() -> host.owners().stream().filter(it -> FollowClaims.isFolder(it) && !listed.contains(it)));
        }
    }

    private void release(Supplier<Stream<String>> owners) {
        try {
            owners.get().forEach(host::release);
        } catch (RolloutFailure _) {
            // The next sweep tries again.
        }
    }

    Stream<FollowJson> all() {
        return byJob.values().stream().map(this::view);
    }

    /** Returns the folders that follow this label. A folder's problem may name local files, so it is left out. */
    Stream<FollowedLabels.Followed> following(Bytes32 zone, Label label) {
        return byJob.values().stream()
                .filter(it -> it.zone().equals(Optional.of(zone))
                        && label.text().equals(it.report().label()))
                .sorted(Comparator.comparing(Entry::owner))
                .map(Entry::report)
                .map(it -> new FollowedLabels.Followed(
                        it.follow().name(),
                        Optional.ofNullable(it.follow().running())
                                .filter(_ -> it.accepted())
                                .map(running -> id(running.capsuleId())),
                        Optional.empty()));
    }

    private FollowJson view(Entry entry) {
        FollowJson it = entry.report().follow();
        FollowJsonBuilder reported = new FollowJsonBuilder()
                .name(it.name())
                .action(it.action())
                .state(it.state())
                .wanted(it.wanted())
                .running(it.running())
                .switchAtMillis(it.switchAtMillis())
                .switchedAtMillis(it.switchedAtMillis())
                .confirmedAtMillis(it.confirmedAtMillis())
                .expiresAtMillis(it.expiresAtMillis())
                .stale(it.stale())
                .problem(it.problem())
                .problemCode(it.problemCode())
                .lookupProblem(it.lookupProblem())
                .require(it.require())
                .suspended(it.suspended())
                .behindSinceMillis(it.behindSinceMillis())
                .expiresSoon(
                        RolloutStatus.expiresSoon(entry.signedAtMillis(), it.expiresAtMillis(), context.nowMillis()))
                .switches(it.switches())
                .jobId(it.jobId());
        return context.steadyMillis() - entry.atMillis() > SILENT_MILLIS ? silenced(reported) : reported.build();
    }

    /** A command that was killed stays listed as failed, because its folder is no longer updated. */
    static FollowJson silenced(FollowJsonBuilder follow) {
        FollowJson it = follow.build();
        String stopped = "The command that writes the folder no longer runs; start it again, or run mesh capsule stop "
                + it.name() + ".";
        return follow.state(JsonEnums.text(FollowJson.State.FAILED))
                .problem(Objects.requireNonNullElse(it.problem(), stopped))
                .problemCode(Objects.requireNonNullElse(it.problemCode(), ErrorCodes.CONFLICT))
                .build();
    }
}
