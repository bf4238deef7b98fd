package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.nonos.mesh.state.fetch.Leg.Want;
import org.nonos.mesh.state.swarm.Swarms;

/**
 * How much each leg is asked for at once, and in which order legs get their turn. Turns are drawn, and last a drawn
 * number of shards, so that what goes over one leg has no pattern that the content gives it (as in TrafficSliver, De la
 * Cadena et al., CCS 2020). A leg's window follows its rate, and is smaller if it answers more slowly than the best leg.
 */
final class LegLoad {

    /** With two requests, one is under way while the other is answered. */
    static final int MIN_WINDOW = 2;

    private static final int LONGEST_TURN = 4;

    /** A leg is asked again once this part of its window is free: requests that go together share a cell. */
    private static final int REFILL_PART = 4;

    /** A leg is asked for what it delivers in this time, so that a substitute does not wait behind a long queue. */
    private static final long QUEUE_MILLIS = 1_000;

    /** A window must last longer than a round trip, or it would limit the very rate by which it is sized. */
    private static final int QUEUE_ROUND_TRIPS = 3;

    /** In a swarm, each new generation waits in several queues on its way to everybody, so the queues are shorter. */
    private static final long SWARM_QUEUE_MILLIS = 500;

    /** On long paths a window lasts this many of the best leg's answer times, so that the best leg's window can grow. */
    private static final double SWARM_HEADROOM = 1.2;

    private final int window;
    private final RandomGenerator random;

    /** Holds the legs that had room at the last {@link #fill}, but for which there was no work. */
    private final Set<Leg> starved = new HashSet<>();

    private double lastBestMillis;

    LegLoad(int window, RandomGenerator random) {
        this.window = window;
        this.random = random;
    }

    /** Gives every leg that has room something to do, as long as there is something for it. */
    void fill(List<Leg> open, Function<Leg, Optional<Want>> next, BiConsumer<Leg, Want> ask) {
        double best = bestAnswerMillis(open);
        lastBestMillis = best;
        starved.clear();
        List<Leg> ready = new ArrayList<>(open);
        ready.removeIf(leg -> room(leg, best) < refill(leg, best));
        while (!ready.isEmpty()) {
            Leg leg = ready.get(random.nextInt(ready.size()));
            int turn =
                    leg.batch() > 0 ? refill(leg, best) : Math.min(room(leg, best), 1 + random.nextInt(LONGEST_TURN));
            for (int i = 0; i < turn; i++) {
                Optional<Want> want = next.apply(leg);
                if (want.isEmpty()) {
                    ready.remove(leg);
                    starved.add(leg);
                    break;
                }
                ask.accept(leg, want.get());
            }
            if (room(leg, best) < (leg.batch() > 0 ? turn : 1)) {
                ready.remove(leg);
            }
        }
    }

    /** Returns whether a leg that has just answered has run dry, or has room for requests that {@link #fill} may find. */
    boolean isReady(Leg leg) {
        return leg.asked() == 0 || (!starved.contains(leg) && hasRoom(leg));
    }

    /** Returns whether the leg can take its next batch of requests. */
    boolean hasRoom(Leg leg) {
        return room(leg, lastBestMillis) >= refill(leg, lastBestMillis);
    }

    /** Returns the lowest mean answer time, or 0 if no leg has answered. */
    static double bestAnswerMillis(List<Leg> legs) {
        double best = 0;
        for (Leg leg : legs) {
            double millis = leg.pace().meanAnswerMillis();
            best = millis > 0 && (best == 0 || millis < best) ? millis : best;
        }
        return best;
    }

    /** Each request that travels alone takes a whole cell, and in a swarm that cell competes with content on every hop. */
    private int refill(Leg leg, double bestMillis) {
        int size = window(leg, bestMillis);
        return leg.batch() > 0 ? Math.min(leg.batch(), size) : Math.max(1, size / REFILL_PART);
    }

    private int room(Leg leg, double bestMillis) {
        return window(leg, bestMillis) - leg.asked();
    }

    private int window(Leg leg, double bestMillis) {
        return leg.batch() > 0 ? swarmWindow(leg, bestMillis) : loneWindow(leg, bestMillis);
    }

    private int swarmWindow(Leg leg, double bestMillis) {
        double byRate = Math.max(SWARM_QUEUE_MILLIS, SWARM_HEADROOM * bestMillis)
                / Math.max(1, leg.pace().shardMillis());
        return Math.clamp(
                Math.min(Math.round(byRate), (long) Swarms.FIRST_WINDOW + leg.shards()),
                Math.min(leg.batch(), window),
                window);
    }

    private int loneWindow(Leg leg, double bestMillis) {
        LegPace pace = leg.pace();
        double byAnswerTime = window * Math.max(1, bestMillis) / Math.max(1, pace.meanAnswerMillis());
        double byRate = Math.max(QUEUE_MILLIS, QUEUE_ROUND_TRIPS * pace.quickestAnswerMillis())
                / Math.max(1, pace.meanGapMillis());
        return Math.clamp(Math.round(Math.min(byAnswerTime, byRate)), Math.min(MIN_WINDOW, window), window);
    }
}
