package org.nonos.mesh.simulator.mesh;

import java.util.random.RandomGenerator;
import org.nonos.mesh.simulation.VirtualTime;

/**
 * Machines as people run them. A quarter are servers: up for ten days, away for half an hour, given up after 300 days. The
 * others stay for a median of three hours (lognormal, σ 1.3), are away for seven, and are given up after 60 days. All other
 * times are means of exponential distributions. A newcomer takes the place of each that is given up.
 */
final class Churn {

    private static final double HOUR_MILLIS = 3_600_000;
    private static final double DAY_MILLIS = 24 * HOUR_MILLIS;

    private final Population population;
    private final VirtualTime time;
    private final RandomGenerator random;

    Churn(Population population, VirtualTime time, RandomGenerator random) {
        this.population = population;
        this.time = time;
        this.random = random;
    }

    /** From now on this node comes and goes. */
    void begin(SimulatedNode node) {
        begin(node, random.nextInt(4) == 0);
    }

    private void begin(SimulatedNode node, boolean server) {
        stay(node, server);
        time.afterMillis(about((server ? 300 : 60) * DAY_MILLIS), () -> {
            if (!population.hasLeft(node)) {
                population.leave(node);
                begin(population.join(Conduct.HONEST), server);
            }
        });
    }

    private void stay(SimulatedNode node, boolean server) {
        long upMillis = server
                ? about(10 * DAY_MILLIS)
                : Math.round(3 * HOUR_MILLIS * StrictMath.exp(1.3 * random.nextGaussian()));
        long awayMillis = about((server ? 0.5 : 7) * HOUR_MILLIS);
        time.afterMillis(upMillis, () -> {
            if (!population.hasLeft(node)) {
                population.stopFor(node, awayMillis);
                time.afterMillis(awayMillis, () -> stay(node, server));
            }
        });
    }

    private long about(double meanMillis) {
        return Math.round(meanMillis * random.nextExponential());
    }
}
