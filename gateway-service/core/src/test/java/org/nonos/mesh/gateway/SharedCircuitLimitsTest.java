package org.nonos.mesh.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.time.ProofCycles;

class SharedCircuitLimitsTest {

    @ParameterizedTest
    @CsvSource({"DIRECTORY, true, true", "MIRROR, true, true", "MIRROR, false, false", "GENERAL, true, false"})
    void onlyTheIdleCircuitsOfBackgroundWorkEndBeforeTheEarliestKeyCycle(
            CircuitPurpose purpose, boolean recurs, boolean endsEarlier) {
        long earliestCycleMillis = ProofCycles.DEFAULT_LENGTH_MILLIS * 9 / 10;

        assertThat(new SharedCircuitLimits(0, 0).idleMillis(purpose, recurs) < earliestCycleMillis)
                .isEqualTo(endsEarlier);
    }
}
