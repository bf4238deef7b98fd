package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BuildPaceTest {

    @Test
    void onePauseOfTheProcessHoldsDetoursBackForTenSecondsOnly() {
        BuildPace pace = new BuildPace(RoutingLimits.DEFAULT);
        pace.delayed(2_000, 100_000);

        assertThat(pace.detourMillis(20, 109_000)).isEqualTo(Long.MAX_VALUE);
        assertThat(pace.detourMillis(20, 111_000)).isEqualTo(1_000);
        assertThat(pace.isOverloaded(111_000)).isTrue();
    }
}
