package org.nonos.mesh.state.fetch;

import java.util.Comparator;
import java.util.List;
import org.nonos.mesh.state.remote.Inflow;

/**
 * Reduces a fetch to one leg while its line is very slow. Each hop of each circuit costs a cell a minute, so two spare legs take 5 % of
 * 64 kbit/s, and they lengthen the queue in which the node's other requests wait. If one leg turns out to bring less than all did, the
 * paths were slow and not the line, and the fetch keeps all its legs from then on.
 */
final class LegThrottle {

    static final long SLOW_BYTES_PER_SECOND = 24_000;

    /** The single leg gets this long, which spans the window of the measurement and some pauses of TCP. */
    private static final long TRIAL_MILLIS = 20_000;

    private static final double MIN_SHARE_OF_RATE = 0.6;

    private enum Stage {
        ALL_LEGS,
        ONE_LEG,
        ALL_LEGS_FOR_GOOD
    }

    private final Inflow inflow;
    private Stage stage = Stage.ALL_LEGS;
    private long rateBefore;
    private long keptUpAtMillis;

    LegThrottle(Inflow inflow) {
        this.inflow = inflow;
    }

    /** Drains the legs that the line has no use for. */
    void review(List<Leg> live, long nowMillis) {
        boolean anyFast = live.stream().anyMatch(Leg::isFast);
        if (stage != Stage.ALL_LEGS_FOR_GOOD && !anyFast && inflow.staysBelow(SLOW_BYTES_PER_SECOND, nowMillis)) {
            live.stream()
                    .filter(leg -> leg.isOpen() && leg.shards() > 0)
                    .max(Comparator.comparingInt(Leg::shards))
                    .ifPresent(best -> keepOnly(best, live, nowMillis));
        }
        if (stage == Stage.ONE_LEG) {
            long rate = inflow.bytesPerSecond(nowMillis);
            if (rate >= MIN_SHARE_OF_RATE * rateBefore || live.stream().noneMatch(Leg::waits)) {
                keptUpAtMillis = nowMillis;
            }
            if (anyFast || rate >= 2 * SLOW_BYTES_PER_SECOND) {
                stage = Stage.ALL_LEGS;
            } else if (nowMillis - keptUpAtMillis > TRIAL_MILLIS) {
                stage = Stage.ALL_LEGS_FOR_GOOD;
            }
        }
    }

    /** Returns whether a further leg would only share a slow line with those that stand. */
    boolean holdsBack(List<Leg> live, long nowMillis) {
        return stage != Stage.ALL_LEGS_FOR_GOOD
                && live.stream().anyMatch(Leg::isOpen)
                && (stage == Stage.ONE_LEG || live.stream().allMatch(leg -> leg.isOnSlowLine(nowMillis)));
    }

    private void keepOnly(Leg best, List<Leg> live, long nowMillis) {
        if (stage == Stage.ALL_LEGS) {
            stage = Stage.ONE_LEG;
            rateBefore = inflow.bytesPerSecond(nowMillis);
            keptUpAtMillis = nowMillis;
        }
        // A leg to another holder first gets the chance to show that it is faster.
        live.stream()
                .filter(leg -> leg.isOpen() && !leg.equals(best))
                .filter(leg -> leg.shards() > 0 || leg.holder().equals(best.holder()))
                .forEach(Leg::drain);
    }
}
