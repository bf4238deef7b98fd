package org.nonos.mesh.apps.sharing.zone.owner;

import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.zone.ZoneHead;

/** Decides when a head is renewed, and when its zone is visited again. */
record VisitTiming(ZoneFacts facts) {
    private static final long RENEWAL_MILLIS = 7 * Intervals.DAY;

    /** This applies while an update or a withdrawal is less than a day old and has not arrived. */
    private static final long URGENT_RETRY_MILLIS = 5 * Intervals.MINUTE;

    /** The owner is warned this long before a zone expires at other nodes, or for the last third of a shorter lifetime. */
    private static final long EXPIRY_WARNING_MILLIS = 30 * Intervals.DAY;

    /** An expired plain share is still listed for this long. */
    private static final long LISTED_MILLIS = 7 * Intervals.DAY;

    /** Only named zones are renewed, and only until they are withdrawn. */
    boolean renews() {
        return !facts.zone().name().isEmpty() && !facts.head().isWithdrawn();
    }

    boolean isRenewalDue(ZoneHead head) {
        return renews() && facts.confirmedMillis() >= renewalAtMillis(head);
    }

    /** Returns whether the head that other nodes have will expire soon, although a renewal should have replaced it. */
    boolean endsUnrenewed(DeliveredHeads.Delivered delivered) {
        ZoneHead published = facts.zone().published();
        long warningMillis =
                Math.min(EXPIRY_WARNING_MILLIS, (published.expiresAtMillis() - published.signedAtMillis()) / 3);
        return renews() && delivered.expiresAtMillis() - facts.nowMillis() < warningMillis;
    }

    /** The head's hash picks a time in the second half of the interval, so that an owner's zones are not renewed together. */
    private static long renewalAtMillis(ZoneHead head) {
        long half =
                Math.clamp((head.expiresAtMillis() - head.signedAtMillis()) / 4, Intervals.SECOND, RENEWAL_MILLIS / 2);
        return head.signedAtMillis() + half + Math.floorMod(head.hash().start(), half);
    }

    /** Returns whether this is a plain share that has expired, and so needs no upkeep. */
    boolean hasEnded() {
        return facts.zone().name().isEmpty()
                && !facts.misdated()
                && facts.confirmedMillis() >= facts.head().expiresAtMillis();
    }

    boolean mayBeForgotten() {
        return hasEnded() && facts.confirmedMillis() > facts.head().expiresAtMillis() + LISTED_MILLIS;
    }

    /** Returns whether the zone would be renewed, deleted or dated again if the clock were confirmed. */
    boolean needsClock() {
        long now = facts.nowMillis();
        return (renews() && now >= renewalAtMillis(facts.zone().published()))
                || facts.head().isPostdated(now)
                || now >= facts.head().expiresAtMillis();
    }

    /** @param urgent whether readers have not got the last change yet */
    long usualDelayMillis(boolean urgent) {
        if (urgent) {
            return facts.nowMillis() - facts.head().signedAtMillis() < Intervals.DAY
                    ? URGENT_RETRY_MILLIS
                    : Intervals.HOUR;
        }
        return facts.isLive() ? Intervals.HOUR : Intervals.DAY;
    }

    /** Returns the time until the head is to be renewed, or expires. */
    long latestDelayMillis() {
        long dueMillis = renews()
                ? renewalAtMillis(facts.zone().published())
                : facts.head().expiresAtMillis();
        return dueMillis > facts.nowMillis() ? dueMillis - facts.nowMillis() : Intervals.HOUR;
    }
}
