package org.nonos.mesh.state.fetch;

import java.util.Optional;

/** Follows the time in which routing refuses a fetch's legs because their paths would be too short. */
final class PathWait {

    /** A fetch waits this long for the missing relays, and then fails with routing's explanation. */
    static final long LIMIT_MILLIS = 360_000;

    private Optional<String> reason = Optional.empty();
    private long sinceMillis;

    /** Notes why a leg has ended, and returns whether that has ended a wait. */
    boolean legEnded(Leg leg, long nowMillis) {
        boolean wasWaiting = reason.isPresent();
        reason = leg.pathRefusal().map(sentences -> sentences.replaceFirst("\\.$", ""));
        sinceMillis = wasWaiting ? sinceMillis : nowMillis;
        return wasWaiting && reason.isEmpty();
    }

    /** Returns routing's explanation without its last full stop, if the latest leg was refused. */
    Optional<String> reason() {
        return reason;
    }

    void end() {
        reason = Optional.empty();
    }

    boolean goesOn(long nowMillis) {
        return reason.isPresent() && nowMillis - sinceMillis < LIMIT_MILLIS;
    }
}
