package org.nonos.mesh.state.fetch;

import java.util.List;

/**
 * Says which open requests another leg, the helper, should make up for. The age of a request alone says nothing: on a
 * slow line it waits behind the fetch's own requests, and a substitute would only lengthen that queue.
 */
@FunctionalInterface
interface Lateness {

    /** Shorter delays are the noise of schedulers and disks. */
    long MIN_LATE_MILLIS = 100;

    /** No silence is tolerated for longer, unless the helper's own answers take about as long. */
    long LONG_SILENCE_MILLIS = 2_000;

    /** A swarm that still has other work tolerates this much silence. */
    long SWARM_SILENCE_MILLIS = 3_000;

    /** On congested lines a swarm tolerates this many of the helper's answer times instead, but at most twice that silence. */
    int SWARM_SILENCE_ANSWERS = 6;

    /** A silence counts as a stall when it lasts this many of the helper's longest recent gaps. */
    int STALL_GAPS = 4;

    /** A leg counts as slow when its gaps are this many times as long as the helper's. */
    int SLOW_GAPS = 3;

    /** On a slow line a leg waits its turn behind the others, and TCP can starve it for a while. */
    long SLOW_LINE_SILENCE_MILLIS = 45_000;

    /** On an uplink of 64 kbit/s, the short first answers of three legs take four seconds before any shard begins. */
    long FIRST_SILENCE_MILLIS = 6_000;

    /** @param leg the number of the leg that was last asked for the shard */
    boolean isLate(int leg, long askedAtMillis);

    /**
     * All requests of a leg are late once it has been silent for unusually long. The helper says what is usual, so a
     * pause that both have seen counts against neither, and a leg cannot earn patience by answering ever more slowly.
     */
    static Lateness ofSilentLegs(Leg helper, List<Leg> live, long nowMillis) {
        if (helper.isOnSlowLine(nowMillis)) {
            return onSlowLine(live, nowMillis);
        }
        return (number, _) -> live.stream()
                .noneMatch(leg -> leg.number() == number && leg.quietMillis(nowMillis) <= toleratedMillis(helper, leg));
    }

    private static double toleratedMillis(Leg helper, Leg other) {
        LegPace own = helper.pace();
        if (other.isHeard() && own.hasRate()) {
            return stallMillis(own);
        }
        return mayShareUplink(helper, other) ? FIRST_SILENCE_MILLIS : maxSilenceMillis(own);
    }

    /** Returns whether both legs end at one holder, about whose speed neither has shown anything. */
    private static boolean mayShareUplink(Leg helper, Leg other) {
        return helper.shards() == 0 && other.shards() == 0 && helper.holder().equals(other.holder());
    }

    /** A helper that is slow itself would take a substitute's bytes from the line that the original needs. */
    private static Lateness onSlowLine(List<Leg> live, long nowMillis) {
        return (number, _) -> live.stream()
                .noneMatch(leg -> leg.number() == number && leg.silentMillis(nowMillis) <= SLOW_LINE_SILENCE_MILLIS);
    }

    /** The legs of a swarm differ widely and share their lines, so a short silence there does not justify a second copy. */
    static Lateness ofStalledLegs(Leg helper, List<Leg> live, long nowMillis) {
        if (helper.isOnSlowLine(nowMillis)) {
            return onSlowLine(live, nowMillis);
        }
        double usualMillis = Math.clamp(
                SWARM_SILENCE_ANSWERS * helper.pace().meanAnswerMillis(),
                SWARM_SILENCE_MILLIS,
                2.0 * SWARM_SILENCE_MILLIS);
        double limitMillis = Math.max(usualMillis, maxSilenceMillis(helper.pace()));
        return (number, _) ->
                live.stream().noneMatch(leg -> leg.number() == number && leg.quietMillis(nowMillis) <= limitMillis);
    }

    /**
     * When nothing unrequested remains, an old request is also late if its leg is much slower than the helper. Nothing
     * is late until the helper is about to run out of work: an earlier substitute would only wait in its queue, and the
     * original may arrive meanwhile.
     */
    static Lateness atTheEnd(Leg helper, List<Leg> live, long nowMillis) {
        if (helper.isOnSlowLine(nowMillis)) {
            return onSlowLine(live, nowMillis);
        }
        LegPace own = helper.pace();
        if (helper.asked() >= LegLoad.MIN_WINDOW
                && (!own.hasRate() || helper.asked() * own.meanGapMillis() > 2 * own.quickestAnswerMillis())) {
            return (_, _) -> false;
        }
        Lateness silent = ofSilentLegs(helper, live, nowMillis);
        return (number, askedAtMillis) -> silent.isLate(number, askedAtMillis)
                || (nowMillis - askedAtMillis > overdueMillis(own)
                        && live.stream()
                                .anyMatch(leg -> leg.number() == number
                                        && !mayShareUplink(helper, leg)
                                        && isSlow(leg, own, nowMillis)));
    }

    private static boolean isSlow(Leg leg, LegPace helper, long nowMillis) {
        return Math.max(leg.pace().meanGapMillis(), (double) leg.quietMillis(nowMillis))
                > SLOW_GAPS * helper.meanGapMillis();
    }

    private static double stallMillis(LegPace helper) {
        long unusualMillis = Math.max(STALL_GAPS * helper.longestGapMillis(), 2 * helper.quickestAnswerMillis());
        return Math.clamp((double) unusualMillis, MIN_LATE_MILLIS, maxSilenceMillis(helper));
    }

    private static double maxSilenceMillis(LegPace helper) {
        double answerMillis = helper.expectedAnswerMillis();
        return helper.isHeard()
                ? Math.clamp(2 * answerMillis, MIN_LATE_MILLIS, Math.max(LONG_SILENCE_MILLIS, 1.25 * answerMillis))
                : LONG_SILENCE_MILLIS;
    }

    private static double overdueMillis(LegPace helper) {
        return helper.isHeard() ? Math.max(MIN_LATE_MILLIS, 2 * helper.meanAnswerMillis()) : LONG_SILENCE_MILLIS;
    }
}
