package org.nonos.mesh.apps.releases.follow;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.JobApi;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.report.SealedReport;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;

/**
 * Runs a {@link FolderFollow} for each command that writes releases or shared files to a folder. A command that starts again opens a new
 * session, which takes the place of its job's earlier ones. Calls block, and fail with a {@link ZoneFailure}.
 */
public final class FolderTable {
    private static final int MAX_SESSIONS = 512;
    private static final long MAX_WAIT_MILLIS = 20 * Intervals.SECOND;
    private static final long SILENT_MILLIS = 3 * JobApi.REPORT_INTERVAL.toMillis();

    /** After the node's start, a command has this long to attach again before its copies are released. */
    private static final long GRACE_MILLIS = 10 * Intervals.MINUTE;

    private record Session(
            FolderFollow follow,
            FollowLoops<FolderFollow> loops,
            ReportBoard board,
            FollowReports reports,
            AtomicLong heardAtMillis) {}

    private final FollowParts parts;
    private final Function<WriterRequest.Subject, LabelSource> labels;
    private final BiFunction<WriterRequest.Subject, Boolean, ReportBoard> boards;
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();
    private final long openedAtMillis;
    private volatile boolean running;

    public FolderTable(
            FollowTable table,
            Function<WriterRequest.Subject, LabelSource> labels,
            BiFunction<WriterRequest.Subject, Boolean, ReportBoard> boards) {
        this.parts = table.parts();
        this.labels = labels;
        this.boards = boards;
        this.openedAtMillis = parts.context().steadyMillis();
    }

    /** Lets the lasting follows watch their labels. */
    public synchronized void start() {
        running = true;
        sessions.values().stream()
                .filter(it -> it.follow().subject.lasting())
                .forEach(it -> it.loops().startWatching());
    }

    public synchronized void stop() {
        running = false;
        sessions.values().forEach(it -> it.loops().close());
    }

    public WriterReply answer(String sessionId, WriterRequest request) {
        Session session =
                request instanceof WriterRequest.Attach attach ? attach(sessionId, attach) : sessions.get(sessionId);
        if (session == null || session.follow().driver.isClosed()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNREACHABLE, "The node has been restarted, or has ended this folder's follow.");
        }
        session.heardAtMillis().set(parts.context().steadyMillis());
        Optional<String> unsent = Optional.empty();
        if (request instanceof WriterRequest.Await(long millis)) {
            session.loops().awaitWork(Math.clamp(millis, 0, MAX_WAIT_MILLIS));
        } else if (request instanceof WriterRequest.Detach(long silentAfterMillis, Optional<String> failure)) {
            session.loops().close();
            unsent = session.reports()
                    .end(statusOf(session), Math.clamp(silentAfterMillis, 0, SealedReport.RETENTION_MILLIS), failure);
        }
        WriterReply reply = unsent.map(it -> session.follow()
                        .refusal(new RolloutFailure(RolloutFailure.Kind.TRANSIENT, ErrorCodes.LINK_UNREACHABLE, it)))
                .orElseGet(() -> session.follow().answer(request));
        // A publisher may be waiting for the end of the work, or for the answer to her request.
        if (running
                && session.follow().subject.lasting()
                && (request instanceof WriterRequest.Checked
                        || (request instanceof WriterRequest.Advance && reply.millis() > 0))) {
            report(session);
        }
        return reply;
    }

    private synchronized Session attach(String sessionId, WriterRequest.Attach attach) {
        WriterRequest.Subject subject = attach.subject();
        if (!subject.jobId().matches("[0-9a-f]{8}")
                || !sessionId.matches("[0-9a-f-]{1,64}")
                || sessions.containsKey(sessionId)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "A writer needs a job's id and a new session id, both in hexadecimal digits.");
        }
        closeSilentSessions();
        if (sessions.size() >= MAX_SESSIONS) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "This node has follows for " + MAX_SESSIONS
                            + " folders already; remove those that have ended with mesh capsule stop.");
        }
        FolderFollow follow = new FolderFollow(parts.reading(labels.apply(subject)), attach);
        // A command on another machine may have the same job id, so an earlier session goes on until it falls silent.
        sessionsOf(subject.jobId()).forEach(it -> {
            it.reports().cancel();
            if (subject.lasting()) {
                it.follow().retire();
            }
        });
        ReportBoard board = boards.apply(subject, follow.spec().terms().listed());
        Session session = new Session(
                follow,
                new FollowLoops<>(follow.parts, follow),
                board,
                new FollowReports(parts.context(), board, "", parts.host()::log),
                new AtomicLong(parts.context().steadyMillis()));
        sessions.put(sessionId, session);
        if (running && subject.lasting()) {
            session.loops().startWatching();
        }
        return session;
    }

    /** Takes a job's folder off the list, ends its reports, and releases its copies. Its writer is not stopped. */
    public void unlist(String jobId) {
        String owner = FollowClaims.folderOwner(jobId);
        boolean claimed = owners().anyMatch(owner::equals);
        retire(jobId);
        if (claimed) {
            release(() -> Stream.of(owner));
        }
    }

    private synchronized void retire(String jobId) {
        sessionsOf(jobId).filter(it -> it.follow().claiming).forEach(it -> {
            it.follow().retire();
            it.reports().cancel();
        });
    }

    /** Releases the copies of folders that are no longer listed. */
    public void sweep() {
        if (parts.context().steadyMillis() - openedAtMillis > GRACE_MILLIS) {
            release(() -> parts.host().owners().stream()
                    .filter(it -> FollowClaims.isFolder(it) && owners().noneMatch(it::equals)));
        }
    }

    private void release(Supplier<Stream<String>> owners) {
        try {
            owners.get().forEach(parts.host()::release);
        } catch (RolloutFailure _) {
            // The next sweep tries again.
        }
    }

    /** Sends the reports that are due. One thread calls this about every second, and it waits for no other node. */
    public void tick() {
        closeSilentSessions();
        sessions.values().forEach(this::report);
    }

    private void report(Session session) {
        if (hasNews(session.follow().driver.status())) {
            session.reports().update(() -> statusOf(session), publish -> takeTurn(session, publish));
        }
    }

    private static void takeTurn(Session session, BooleanSupplier publish) {
        FolderFollow follow = session.follow();
        if (follow.subject.lasting()
                && follow.turn
                        .filter(it -> it.advance(publish, session.board()))
                        .isPresent()) {
            follow.driver.report(new RolloutInput.Recheck());
            session.loops().wakeSwitcher();
        }
    }

    /** Returns the threads of all sessions, whose steps a model can take itself. */
    Stream<FollowLoops<FolderFollow>> loops() {
        return sessions.values().stream().map(Session::loops);
    }

    /** A writer that has yet to check its installed release has no news. */
    private static boolean hasNews(RolloutStatus status) {
        return status.verdict() != RolloutStatus.Verdict.UNJUDGED
                || !status.state().wanted().equals(status.running())
                || status.problem().or(status::lookupProblem).isPresent();
    }

    /** Returns the tasks that send each folder's last report before the node stops. */
    public Stream<Runnable> lastReports() {
        return sessions.values().stream().map(it -> () -> it.reports().end(statusOf(it), 0, Optional.empty()));
    }

    /** A folder whose command was killed stays listed, because the operator must see that it is no longer updated. */
    private void closeSilentSessions() {
        sessions.values().stream()
                .filter(it -> isSilent(it) && !it.follow().driver.isClosed())
                .forEach(it -> {
                    it.loops().close();
                    parts.context()
                            .executor()
                            .execute(() -> it.reports()
                                    .end(
                                            statusOf(it),
                                            0,
                                            Optional.of("The command that writes the folder no longer runs.")));
                });
        sessions.values()
                .removeIf(it -> it.follow().driver.isClosed()
                        && !it.follow().listed
                        && (!it.follow().claiming || isSilent(it)));
    }

    /** Returns the listed folders in the order of their jobs. This call does not block. */
    public List<FollowStatus> statuses() {
        return sessions.values().stream()
                .filter(it -> it.follow().listed)
                .sorted(Comparator.comparing(it -> it.follow().id))
                .map(this::statusOf)
                .toList();
    }

    /** Returns the owners whose copies must stay. A first round that has just ended counts, because its kept job is about to begin. */
    private Stream<String> owners() {
        return sessions.values().stream()
                .map(Session::follow)
                .filter(it -> it.claiming && !it.subject.shared())
                .map(it -> FollowClaims.folderOwner(it.subject.jobId()));
    }

    private Stream<Session> sessionsOf(String jobId) {
        return sessions.values().stream()
                .filter(it -> it.follow().subject.jobId().equals(jobId));
    }

    private FollowStatus statusOf(Session session) {
        return session.follow().status(isSilent(session));
    }

    private boolean isSilent(Session session) {
        return parts.context().steadyMillis() - session.heardAtMillis().get() > SILENT_MILLIS;
    }
}
