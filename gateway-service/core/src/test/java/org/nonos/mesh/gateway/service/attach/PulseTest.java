package org.nonos.mesh.gateway.service.attach;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PulseTest {
    private double slowdown = 1;
    private int samples;
    private final Pulse pulse = new Pulse(() -> {
        samples++;
        return slowdown;
    });

    /** Returns whether the layer has counted as frozen before its next pulse. */
    private boolean stall(int seconds) {
        IntStream.range(0, seconds).forEach(_ -> {
            pulse.allowForLoad();
            pulse.tick();
        });
        boolean stopped = pulse.hasStopped();
        pulse.heard();
        return stopped;
    }

    @Test
    void fiveSilentSecondsAreAFreezeAlsoAfterAnEarlierFreeze() {
        assertThat(stall(1)).isFalse();
        assertThat(stall(60)).isTrue();
        assertThat(pulse.hasStopped()).isFalse();
        assertThat(stall(5)).isTrue();
    }

    @Test
    void aMachineThatGetsEverSlowerRaisesNoAlarm() {
        assertThat(IntStream.of(2, 4, 1, 7, 3, 10, 19).filter(this::stall)).isEmpty();
        assertThat(stall(20)).isTrue();
    }

    @Test
    void anOverloadedMachineExcusesTheSilenceThatItExplains() {
        slowdown = 26;
        assertThat(stall(24)).isFalse();
        assertThat(stall(25)).isTrue();

        slowdown = 1;
        assertThat(stall(5)).isTrue();
    }

    @Test
    void theLoadIsSampledOnlyTwiceForOneSilence() {
        stall(3);
        assertThat(samples).isZero();
        stall(600);
        assertThat(samples).isEqualTo(2);
    }

    @Test
    void aStallIsForgottenAfterTenMinutes() {
        stall(8);
        IntStream.range(0, 601).forEach(_ -> stall(1));
        assertThat(stall(5)).isTrue();
    }
}
