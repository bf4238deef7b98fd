package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Eight whole nodes fetch at once, and their own uplinks are the limit. All time is virtual. */
@Tag("slow")
class ScatteredCrowdTest {

    private static final long SEED = Long.getLong("mesh.seed", 2);
    private static final List<Integer> UPLINKS_MBIT = List.of(10, 25, 5, 33, 8, 16, 6, 33, 19);

    @Test
    void theCrowdUsesItsFastRelaysAndSendsLittleTwice() {
        double meanMbit = UPLINKS_MBIT.stream()
                .skip(1)
                .mapToInt(Integer::intValue)
                .average()
                .orElseThrow();
        CrowdPlan plan = new CrowdPlan(
                UPLINKS_MBIT.size(), UPLINKS_MBIT.getFirst(), meanMbit, 20_000_000, 0, 0, List.of(), false, 60, SEED);

        Crowd.Outcome outcome = Crowd.run(plan, new CrowdLines(UPLINKS_MBIT, 0), _ -> {});

        double timesBound = outcome.successMillis().at(1) / 1e3 / plan.boundSeconds();
        System.out.printf(
                "Seed %d took %.2f times the bound, and %.2f copies for each fetcher.%n",
                SEED, timesBound, outcome.copiesPerFetcher());
        assertThat(outcome.failures()).isEmpty();
        assertThat(timesBound).isLessThan(1.8);
        assertThat(outcome.copiesPerFetcher()).isLessThan(4.1);
        assertThat(outcome.circuits()).isLessThan(100);
        assertThat(outcome.publisherCopies()).isLessThan(1.5);
    }
}
