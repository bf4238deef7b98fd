package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Eight whole nodes fetch at once over the equal lines of the real benchmark, with half its capsule. All time is virtual. */
@Tag("slow")
class EqualCrowdTest {

    private static final long SEED = Long.getLong("mesh.seed", 1);

    @Test
    void theCrowdKeepsItsCircuitsAndLoadsAllUplinksAlike() {
        CrowdPlan plan = new CrowdPlan(9, 40, 40, 30_000_000, 0, 0, List.of(), false, 60, SEED);

        Crowd.Outcome outcome = Crowd.run(plan, new CrowdLines(List.of(), 6), _ -> {});

        System.out.printf("Seed %d built %d circuits, with %s.%n", SEED, outcome.circuits(), outcome.factors());
        assertThat(outcome.failures()).isEmpty();
        // Each member needs a leg to each of its eight sources, and begins with three legs to the publisher.
        assertThat(outcome.circuits()).isBetween(64, 96);
        assertThat(outcome.factors().bytes()).isBetween(1.0, 1.15);
        assertThat(outcome.factors().skew()).isBetween(1.0, 1.22);
        assertThat(outcome.factors().idle()).isBetween(1.0, 1.08);
        assertThat(outcome.publisherCopies()).isLessThan(1.25);
    }
}
