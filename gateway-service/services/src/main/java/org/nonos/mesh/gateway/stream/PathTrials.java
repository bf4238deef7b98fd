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

    private static final long MIN_PERIOD_MICROS = 3_000_000;
    /** So that windows have grown. */
    private static final int PERIOD_ROUND_TRIPS = 6;

    private static final long MIN_BULK_BYTES_PER_SECOND = 150_000;
    private static final long MAX_SLOW_BYTES_PER_SECOND = 1_000_000;
    /** Without a queue it is the program that sends slowly. */
    private static final long MIN_QUEUE_MICROS = 200_000;

    private final LegTable legs;
    private final List<BondEffect> effects;
    private List<StreamLeg> watched = List.of();
    private long sinceMicros;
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
        if (same
                && (micros < MIN_PERIOD_MICROS
                        || fresh.stream().anyMatch(leg -> micros < PERIOD_ROUND_TRIPS * leg.shortestRttMicros()))) {
            return Optional.empty();
        }
        boolean begins = same && fresh.size() == 1 && trials < MAX_TRIALS && isSlow(fresh.getFirst(), micros);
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

    private static boolean isSlow(StreamLeg leg, long micros) {
        long rate = 1_000_000 * leg.carriedBytes / micros;
        return rate >= MIN_BULK_BYTES_PER_SECOND
                && rate < MAX_SLOW_BYTES_PER_SECOND
                && leg.queueMicros() >= MIN_QUEUE_MICROS;
    }
}
