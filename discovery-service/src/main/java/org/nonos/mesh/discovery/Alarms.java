package org.nonos.mesh.discovery;

import java.util.HashSet;
import java.util.Set;
import org.nonos.mesh.protocol.identity.NodeId;

/** What the operator may need to know, kept as moments. */
final class Alarms {

    private static final long NEVER = Long.MIN_VALUE;
    private static final long RECENT_MILLIS = 600_000;
    private static final long SIGN_RETRY_MILLIS = 1_000;
    private static final int SUSPICIOUS_SIGNS = 3;

    private final Set<NodeId> offTimeNodes = new HashSet<>();
    private long aloneSinceMillis = NEVER;
    private long signingFailedMillis = NEVER;
    private long identityElsewhereMillis = NEVER;
    private long forgotMillis = NEVER;
    private long inTimeMillis = NEVER;
    private long offTimeMillis = NEVER;
    private int offTimeSigns;
    private long clockAheadMillis;

    void attached(long now) {
        if (aloneSinceMillis == NEVER) {
            aloneSinceMillis = now;
        }
    }

    void alone(long now) {
        if (aloneSinceMillis == NEVER) {
            aloneSinceMillis = now;
        }
    }

    void linked() {
        aloneSinceMillis = NEVER;
    }

    long lonelyMillis(long now) {
        return aloneSinceMillis == NEVER ? 0 : Math.max(0, now - aloneSinceMillis);
    }

    void signed() {
        signingFailedMillis = NEVER;
    }

    void signingFailed(long now) {
        signingFailedMillis = now;
    }

    boolean signingFails() {
        return signingFailedMillis != NEVER;
    }

    /** Shortly after a failure: do not ask again yet. */
    boolean signingRests(long now) {
        return signingFails() && Math.abs(now - signingFailedMillis) < SIGN_RETRY_MILLIS;
    }

    void identityElsewhere(long now) {
        identityElsewhereMillis = now;
    }

    boolean isIdentityElsewhere(long now) {
        return isRecent(identityElsewhereMillis, now);
    }

    /** Peers hold newer words of this node's than it remembers. */
    void forgot(long now) {
        forgotMillis = now;
    }

    boolean hasForgotten(long now) {
        return isRecent(forgotMillis, now);
    }

    /** Another node's clock agrees with ours. */
    void inTime(long now) {
        inTimeMillis = now;
        offTimeSigns = 0;
        offTimeNodes.clear();
    }

    /**
     * Another node's clock does not agree with ours.
     *
     * @param aheadMillis by how much ours is ahead, 0 if that cannot be told
     */
    void offTime(NodeId other, long aheadMillis, long now) {
        if (offTimeNodes.size() < SUSPICIOUS_SIGNS) {
            offTimeNodes.add(other);
        }
        offTimeMillis = now;
        offTimeSigns = Math.min(offTimeSigns + 1, SUSPICIOUS_SIGNS);
        clockAheadMillis = aheadMillis == 0 ? clockAheadMillis : aheadMillis;
    }

    /**
     * Others are heard, and none of them is of our time. Most of it is not verified, so this is a question and no more.
     * In a large mesh fresh records are too rare to speak for this clock, so each node counts against it only once.
     */
    boolean clockSuspect(long now, boolean largeMesh) {
        return (largeMesh ? offTimeNodes.size() : offTimeSigns) >= SUSPICIOUS_SIGNS
                && isRecent(offTimeMillis, now)
                && !isRecent(inTimeMillis, now);
    }

    /** By how much this clock seems to be ahead of others, below 0 if behind; 0 if it cannot be told. */
    long clockAheadMillis(long now, boolean largeMesh) {
        return clockSuspect(now, largeMesh) ? clockAheadMillis : 0;
    }

    private static boolean isRecent(long atMillis, long now) {
        return atMillis != NEVER && Math.abs(now - atMillis) < RECENT_MILLIS;
    }
}
