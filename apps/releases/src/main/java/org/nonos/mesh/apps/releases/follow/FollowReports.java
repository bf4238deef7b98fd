package org.nonos.mesh.apps.releases.follow;

import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.rollout.ReportComposer;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.writer.FollowSpec;

/** Sends one follow's reports to its publisher, in their order. It does nothing for a follow that does not report. */
public final class FollowReports {
    /** Hands a report to the mesh, and returns why no other node has it. */
    @FunctionalInterface
    public interface Sender {
        Optional<String> send(FollowSpec spec, FollowerReport report, OptionalLong nextInMillis);
    }

    private final ZoneContext context;
    private final Sender sender;
    private final String hostName;
    private final Consumer<String> log;
    private final ReportComposer composer = new ReportComposer();
    private final AtomicBoolean sending = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();

    /** This holds a status that was submitted while an earlier report was on its way. */
    private final AtomicReference<Optional<Supplier<FollowStatus>>> newer = new AtomicReference<>(Optional.empty());

    private Optional<String> logged = Optional.empty();

    FollowReports(ZoneContext context, Sender sender, String hostName, Consumer<String> log) {
        this.context = context;
        this.sender = sender;
        this.hostName = hostName;
        this.log = log;
    }

    /** Submits the present status in the background, after any report that is still on its way. */
    void update(FollowStatus follow) {
        update(() -> follow, _ -> {});
    }

    /** @param first runs in the background before the report is made, and can have earlier reports sent */
    void update(Supplier<FollowStatus> follow, Consumer<BooleanSupplier> first) {
        if (follow.get().spec().reportAs().isEmpty() || ended.get()) {
            return;
        }
        // The composer must see each refusal, even while a report is on its way.
        compose(follow.get());
        newer.set(Optional.of(follow));
        if (sending.compareAndSet(false, true)) {
            context.executor().execute(() -> {
                try {
                    first.accept(() -> sendAndLog(follow.get()));
                    Objects.requireNonNull(newer.getAndSet(Optional.empty())).ifPresent(it -> sendAndLog(it.get()));
                } finally {
                    sending.set(false);
                }
                Objects.requireNonNull(newer.get()).ifPresent(it -> update(it, _ -> {}));
            });
        }
    }

    /** Returns whether another node has the report. */
    private synchronized boolean sendAndLog(FollowStatus follow) {
        FollowerReport report = compose(follow);
        Optional<String> problem = ended.get() ? logged : send(follow, report, OptionalLong.empty());
        if (!problem.equals(logged)) {
            logged = problem;
            log.accept(follow.name() + ": " + problem.orElse("Its reports arrive again."));
        }
        return problem.isEmpty() && !ended.get();
    }

    /**
     * Sends the last report, and returns why no other node has it.
     *
     * @param failure is a cause of the follow's end that its status does not show
     */
    Optional<String> end(FollowStatus follow, long silentAfterMillis, Optional<String> failure) {
        if (follow.spec().reportAs().isEmpty()) {
            return Optional.empty();
        }
        if (ended.getAndSet(true)) {
            return Optional.of("The node has already ended this follow's reports.");
        }
        FollowerReport report = compose(follow);
        return send(
                follow,
                failure.map(it -> report.failed(follow.rollout().state().seen().version(), it))
                        .orElse(report),
                OptionalLong.of(silentAfterMillis));
    }

    /** Ends the reports without a last one. */
    void cancel() {
        ended.set(true);
    }

    private FollowerReport compose(FollowStatus follow) {
        synchronized (composer) {
            FollowerReport report = composer.compose(
                            follow.spec().reportAs().filter(it -> !it.isEmpty()).orElse(hostName),
                            follow.action(),
                            follow.rollout())
                    .with(follow.details(composer.refused()));
            if (report.state() != FollowerReport.State.FAILED
                    && follow.approvalProblem().isPresent()) {
                return report.failed(
                        follow.rollout().state().seen().version(),
                        follow.approvalProblem().get());
            }
            Optional<String> warning = follow.folder().flatMap(FollowStatus.Folder::warning);
            if (warning.isPresent() && report.state() == FollowerReport.State.CURRENT) {
                return report.warning(warning.get());
            }
            return follow.waitsFor()
                    .filter(_ -> follow.phase() == RolloutStatus.Phase.WAITING)
                    .map(report::waiting)
                    .orElse(report);
        }
    }

    private synchronized Optional<String> send(FollowStatus follow, FollowerReport report, OptionalLong nextInMillis) {
        try {
            return sender.send(follow.spec(), report, nextInMillis);
        } catch (ZoneFailure e) {
            return Optional.of("The follow cannot report. " + e.sentence());
        }
    }
}
