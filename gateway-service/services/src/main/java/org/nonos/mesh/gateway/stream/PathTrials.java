package org.nonos.mesh.gateway.stream;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Moves a stream of one leg away from a slow path: a second leg runs beside the first for a while, and the one that
 * carries less is retired. The thresholds are the same on every node, so they tell a server nothing about its visitor.
 */
final class PathTrials {

    /** The slow line may be an end's own, and a server can feign one to make its visitor build circuits. */
    private static final int MAX_TRIALS = 2;

    /** A single leg's rate is measured over periods of this length, or of two round trips if those are longer. */
    private static final long MIN_PERIOD_MICROS = 1_000_000;

    private static final int PERIOD_ROUND_TRIPS = 2;

    /** Two legs are compared over so many periods, so that the new one's windows have grown. */
    private static final int TRIAL_PERIODS = 3;

    private static final long MIN_BULK_BYTES_PER_SECOND = 150_000;

    /** Routing calls a relay with at most this rate very slow. */
    private static final long MAX_SLOW_BYTES_PER_SECOND = 1_500_000;

    /** A leg whose rate has grown by this factor since the period before is still opening its windows. */
    private static final double STILL_GROWING = 1.2;

    /** Without a queue it is the program that sends slowly. */
    private static final long MIN_QUEUE_MICROS = 200_000;

    private final LegTable legs;
    private final List<BondEffect> effects;
    private List<StreamLeg> watched = List.of();
    private long sinceMicros;
    private long lastBytesPerSecond;
    private int trials;

    PathTrials(LegTable legs, List<BondEffect> effects) {
        this.effects = effects;
        this.legs = legs;
    }

    /** The trial that is to begin now. Not to be called while a leg is being opened. */
    Optional<BondEffect.TryPath> tick(long nowMicros) {
        List<StreamLeg> fresh = legs.all().stream()
                .filter(leg -> !leg.retiring && !leg.draining)
                .toList();
        boolean same = fresh.equals(watched);
        long micros = nowMicros - sinceMicros;
        int periods = fresh.size() > 1 ? TRIAL_PERIODS : 1;
        if (same && fresh.stream().anyMatch(leg -> micros < periods * periodMicros(leg))) {
            return Optional.empty();
        }
        long rate = same && fresh.size() == 1 ? 1_000_000 * fresh.getFirst().carriedBytes / micros : 0;
        boolean begins = trials < MAX_TRIALS && isSlow(rate) && fresh.getFirst().queueMicros() >= MIN_QUEUE_MICROS;
        lastBytesPerSecond = rate;
        if (same && fresh.size() > 1) {
            List<StreamLeg> slowestFirst = fresh.stream()
                    .sorted(Comparator.comparingLong(leg -> leg.carriedBytes))
                    .toList();
            legs.retire(slowestFirst.getFirst());
            effects.add(new BondEffect.PreferPath(slowestFirst.getLast().number));
        }
        fresh.forEach(leg -> leg.carriedBytes = 0);
        watched = fresh;
        sinceMicros = nowMicros;
        return begins ? Optional.of(new BondEffect.TryPath(++trials)) : Optional.empty();
    }

    private static long periodMicros(StreamLeg leg) {
        return Math.max(MIN_PERIOD_MICROS, PERIOD_ROUND_TRIPS * leg.shortestRttMicros());
    }

    /** The period before must have been slow too, because the last period of a fast transfer carries little. */
    private boolean isSlow(long bytesPerSecond) {
        return bytesPerSecond >= MIN_BULK_BYTES_PER_SECOND
                && Math.max(bytesPerSecond, lastBytesPerSecond) < MAX_SLOW_BYTES_PER_SECOND
                && bytesPerSecond < STILL_GROWING * lastBytesPerSecond;
    }
}
