package org.nonos.mesh.rollout;

import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Turns the status of one follow into its report. A status keeps showing a failure while the next attempt runs, so this class remembers
 * under which version of the zone each failure appeared. One thread uses it at a time.
 */
public final class ReportComposer {
    private Optional<RolloutFailure> refusal = Optional.empty();
    private ZoneVersion attempt = ZoneVersion.FIRST;
    private Optional<Bytes32> refused = Optional.empty();

    public FollowerReport compose(String name, String action, RolloutStatus status) {
        Optional<Bytes32> tried = tried(status);
        // Two servers that repeated each other's refusal would never try the release again.
        if (status.problem()
                .filter(it -> it.kind() != RolloutFailure.Kind.TRANSIENT && !it.isHearsay())
                .isPresent()) {
            refused = tried;
        } else if (refused.equals(tried)) {
            refused = Optional.empty();
        }
        Optional<RolloutFailure> latest = refusalOfWanted(status);
        if (!latest.equals(refusal)) {
            refusal = latest;
            attempt = latest.isPresent() ? status.state().seen().version() : ZoneVersion.FIRST;
        }
        return new FollowerReport(
                name,
                action,
                refusal.isPresent() ? FollowerReport.State.FAILED : progressOf(status),
                status.state().wanted().map(Release::capsule),
                status.running().map(Release::capsule),
                status.running().map(it -> it.details().version()).orElse(""),
                attempt,
                status.problem()
                        .or(status::lookupProblem)
                        .map(RolloutFailure::sentence)
                        .orElse(""));
    }

    /** Returns the last capsule that a composed status has shown as refused, unless a later attempt at it has gone well. */
    public Optional<Bytes32> refused() {
        return refused;
    }

    private static Optional<Bytes32> tried(RolloutStatus status) {
        return status.next().or(status.state()::running).map(Release::capsule);
    }

    /** A fault of the network is no refusal, and neither is the failure of an older release while the wanted one awaits its delay. */
    private static Optional<RolloutFailure> refusalOfWanted(RolloutStatus status) {
        return status.problem()
                .filter(it -> it.kind() != RolloutFailure.Kind.TRANSIENT)
                .filter(_ -> tried(status).equals(status.state().wanted().map(Release::capsule)));
    }

    private static FollowerReport.State progressOf(RolloutStatus status) {
        return switch (status.phase()) {
            case CURRENT -> FollowerReport.State.CURRENT;
            case WAITING -> FollowerReport.State.WAITING;
            case RESOLVING, FETCHING, FAILED -> FollowerReport.State.UPDATING;
        };
    }
}
