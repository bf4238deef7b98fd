package org.nonos.mesh.apps.releases.follow;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.retry.Backoff;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutFailure;

/** Fetches a follow's candidates under its requirement and the node's limits. It never probes or serves them. */
final class CandidateFetcher {

    private static final Backoff RETRIES = new Backoff(Intervals.SECOND, 20 * Intervals.MINUTE);

    private final CapsuleHost host;
    private final LabelFollow follow;
    private final FollowCopies copies;
    private final Map<Bytes32, String> logged = new BoundedMap<>(64);
    private List<Bytes32> lastNeeded = List.of();
    private long retryMillis = RETRIES.firstMillis();

    CandidateFetcher(CapsuleHost host, LabelFollow follow) {
        this.host = host;
        this.follow = follow;
        this.copies = follow.copies();
    }

    /** Fetches what is missing, and returns the milliseconds until it should be called again if no signal comes. */
    long advance() {
        if (copies.isIdle()) {
            return Intervals.DAY;
        }
        List<Bytes32> needed = copies.needed();
        if (!needed.equals(lastNeeded)) {
            lastNeeded = needed;
            retryMillis = RETRIES.firstMillis();
        }
        if (fetchAll(needed)) {
            return Intervals.MINUTE;
        }
        long pauseMillis = retryMillis;
        retryMillis = RETRIES.after(retryMillis);
        return pauseMillis;
    }

    private boolean fetchAll(List<Bytes32> needed) {
        try {
            if (!copies.commit()) {
                return false;
            }
        } catch (RolloutFailure | ZoneFailure _) {
            return false;
        }
        BooleanSupplier unchanged =
                () -> !follow.driver().isClosed() && copies.needed().equals(needed);
        boolean complete = true;
        for (Bytes32 capsule : needed) {
            complete &= unchanged.getAsBoolean() && fetch(capsule, unchanged);
        }
        return complete;
    }

    /** For a capsule that the node holds, this only checks the requirement again. */
    private boolean fetch(Bytes32 capsule, BooleanSupplier wanted) {
        String subject = "the announced capsule " + ShortId.print(capsule);
        try {
            follow.requireConfirmed(capsule);
            follow.judge().admitCandidate(capsule);
            host.fetch(follow.spec(), capsule, follow.runningCapsule(), wanted);
            logOnce(capsule, "held", "keeps a copy of " + subject);
            return true;
        } catch (RolloutFailure e) {
            if (e.kind() != RolloutFailure.Kind.TRANSIENT) {
                logOnce(capsule, e.code(), "does not fetch " + subject + ": " + e.sentence());
            }
            if (e.kind() == RolloutFailure.Kind.REFUSED) {
                copies.drop(capsule);
            }
            return false;
        }
    }

    private void logOnce(Bytes32 capsule, String outcome, String predicate) {
        if (!outcome.equals(logged.put(capsule, outcome))) {
            host.log(follow.spec().name().text() + " " + predicate);
        }
    }
}
