package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CircuitRateTest {

    private final CircuitRate rate = new CircuitRate(1_000);

    @Test
    void aBurstHasNoRateOfItsOwnAndCountsInTheNextSpan() {
        assertThat(rate.measure(use(900_000, 1_000), 1_100)).isZero();
        assertThat(rate.measure(use(1_000_000, 1_000), 6_000)).isEqualTo(200_000);
    }

    @Test
    void eachSpanCountsOnlyTheNewBytesOfTheBusierDirection() {
        rate.measure(use(9_000_000, 0), 6_000);

        assertThat(rate.measure(use(9_100_000, 500_000), 11_000)).isEqualTo(100_000);
    }

    private static RoutingInput.CircuitUse use(long bytesIn, long bytesOut) {
        return new RoutingInput.CircuitUse(1, bytesIn, bytesOut, 1);
    }
}
