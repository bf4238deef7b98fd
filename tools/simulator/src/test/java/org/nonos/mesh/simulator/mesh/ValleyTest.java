package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ValleyTest {

    @Test
    void fiftyStationsKnowEachOtherWithinThreeHoursOnATenthOfTheChannel() {
        Valley.Outcome outcome = new Valley(9, 1).run(50, 3 * 3_600_000);
        assertThat(outcome.allKnownMillis()).isPositive();
        assertThat(outcome.busiestShare()).isBetween(0.02, 0.1);
        assertThat(outcome.unlinked()).isZero();
    }
}
