package org.nonos.mesh.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class RetriesTest {
    private static long waitAfterTwentyFailures(String code) {
        Retries retries = new Retries(new Random(1));
        for (int failures = 0; failures < 20; failures++) {
            retries.failed(new RolloutFailure(RolloutFailure.Kind.TRANSIENT, code, "It failed."), 0);
        }
        return retries.waitMillis(0);
    }

    @Test
    void aLayerThatWasDownForLongIsAskedAgainWithinSecondsButTheNetworkIsNot() {
        assertThat(waitAfterTwentyFailures("layer-unavailable")).isBetween(4_000L, 8_000L);
        assertThat(waitAfterTwentyFailures("link-unreachable")).isGreaterThanOrEqualTo(600_000);
    }
}
