package org.nonos.mesh.gateway.link;

import org.nonos.mesh.gateway.GatewayLimits;

/**
 * When a link is due a PING, and when its peer has been silent for too long. Whatever
 * arrives serves as a sign of life, and a link without cells is asked seldom. Times are of the steady clock.
 */
public final class KeepAlive {
    /** In ping intervals: longer than a silent circuit goes without a cell. */
    private static final int BUSY_INTERVALS = 24;

    /** In ping intervals. The accepting end waits two more, so that only one of the two asks. */
    private static final int RESTING_INTERVALS = 11;

    /** In ping intervals: with the default limits, a watched peer that has gone is given up within 40 s. */
    private static final int WATCHED_INTERVALS = 4;

    private static final long NOT_ASKED = Long.MAX_VALUE;

    private final long intervalMillis;
    private final long patienceMillis;
    private final long restingMillis;
    private boolean watched;
    private boolean metered;
    private long usedAtMillis;
    private long pingedAtMillis;
    private long unansweredSinceMillis = NOT_ASKED;

    /** What to do now. */
    public enum Due {
        NOTHING,
        PING,
        CLOSE
    }

    public KeepAlive(GatewayLimits limits, boolean inbound, long nowMillis) {
        this(limits, limits.idleTimeoutMillis(), inbound, nowMillis);
    }

    /** @param silenceMillis in the place of the limits' own */
    public KeepAlive(GatewayLimits limits, long silenceMillis, boolean inbound, long nowMillis) {
        this.intervalMillis = limits.pingIntervalMillis();
        this.patienceMillis = silenceMillis - intervalMillis;
        this.restingMillis = (RESTING_INTERVALS + (inbound ? 2 : 0)) * intervalMillis;

        this.usedAtMillis = nowMillis;
        this.pingedAtMillis = nowMillis;
    }

    /**
     * Once in each ping interval.
     *
     * @param reads is false while this end does not read; it cannot answer then, so it pings every time
     * @param used whether cells have passed since the last look
     */
    public Due look(boolean reads, boolean used, long heardAtMillis, long nowMillis) {
        usedAtMillis = used ? nowMillis : usedAtMillis;
        if (heardAtMillis >= unansweredSinceMillis) {
            unansweredSinceMillis = NOT_ASKED;
        }
        if (unansweredSinceMillis != NOT_ASKED && nowMillis - unansweredSinceMillis >= patienceMillis) {
            return Due.CLOSE;
        }
        boolean busy = nowMillis - usedAtMillis < BUSY_INTERVALS * intervalMillis;
        boolean closely = watched && !metered;
        boolean roundTripIsOld = nowMillis - pingedAtMillis >= restingMillis * (busy || closely ? 1 : 10);
        long idleMillis = closely ? WATCHED_INTERVALS * intervalMillis : restingMillis;
        if (reads && !roundTripIsOld && nowMillis - heardAtMillis < (busy ? intervalMillis : idleMillis)) {
            return Due.NOTHING;
        }
        pingedAtMillis = nowMillis;
        unansweredSinceMillis = Math.min(unansweredSinceMillis, nowMillis);
        return Due.PING;
    }

    /** Shortens the silence that an idle link may have before a ping, and renews its round trip about once a minute. */
    public void watch() {
        watched = true;
    }

    /** One end pays for its bytes, so the idle link is pinged no more often than a stranger's, even if it is watched. */
    public void meter() {
        metered = true;
    }

    public boolean isWatched() {
        return watched;
    }
}
