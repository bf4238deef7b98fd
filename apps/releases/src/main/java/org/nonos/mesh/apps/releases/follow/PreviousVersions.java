package org.nonos.mesh.apps.releases.follow;

import java.time.Duration;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.RolloutStatus;
import org.nonos.mesh.rollout.writer.FollowSpec;

/**
 * Decides whether the assets of a follow's previous version may still be served. It derives each answer from the follow's stored state
 * and its present terms, so a restart neither ends nor extends the time, and a denial takes effect with the next request.
 *
 * @param lifetime is counted from the switch
 */
public record PreviousVersions(FollowTable follows, CapsuleHost host, Duration lifetime) {

    /** Returns the held capsule that the follow ran before this one, unless its time is over, the publisher has undone it, or the node refuses it. It blocks. */
    public Optional<Bytes32> before(String name, Bytes32 capsule) {
        return follows.statuses().stream()
                .filter(it -> it.name().equals(name) && lifetime.isPositive())
                .findFirst()
                .flatMap(follow ->
                        replacedBy(capsule, follow.rollout()).filter(it -> isAcceptable(follow.spec(), it, capsule)))
                .map(Release::capsule);
    }

    private Optional<Release> replacedBy(Bytes32 capsule, RolloutStatus status) {
        Optional<Release> running = status.accepted().filter(it -> it.capsule().equals(capsule));
        if (running.isEmpty()) {
            // A new version answers requests a moment before the status shows the switch.
            return status.next()
                    .filter(it -> it.capsule().equals(capsule))
                    .flatMap(next -> status.accepted().filter(it -> isSuccessor(status, it, next)));
        }
        // The difference is negative if the clock was set back, which must not keep a version for ever.
        Duration age = Duration.ofMillis(
                        status.clocks().wallMillis() - status.state().sinceMillis())
                .abs();
        return status.state()
                .previous()
                .filter(it -> age.compareTo(lifetime) < 0 && isSuccessor(status, it, running.get()));
    }

    /** The publisher may have undone a release because its scripts contain a secret. */
    private static boolean isSuccessor(RolloutStatus status, Release replaced, Release next) {
        return haveSameKey(replaced, next) && !status.state().backlog().isStepBack(replaced, next);
    }

    /** An owner replaces her key after a theft, so a version from before that may be the thief's. */
    private static boolean haveSameKey(Release one, Release other) {
        return one.zone().equals(other.zone())
                && one.version().epoch() == other.version().epoch();
    }

    /** A web program has no files to serve. The capsules' ages show an undo to a release that this follower has never seen. */
    private boolean isAcceptable(FollowSpec spec, Release release, Bytes32 successor) {
        try {
            if (release.details().kind().equals(CapsuleKind.WEB.id())
                    || host.describeCopy(release.capsule()).isEmpty()
                    || host.publishedCycle(spec, release.capsule()) > host.publishedCycle(spec, successor)) {
                return false;
            }
            follows.require(spec.name()).follow().judge().admitPrevious(release.capsule());
            return true;
        } catch (RolloutFailure | ZoneFailure _) {
            return false;
        }
    }
}
