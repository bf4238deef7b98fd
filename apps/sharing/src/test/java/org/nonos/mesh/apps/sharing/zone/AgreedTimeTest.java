package org.nonos.mesh.apps.sharing.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AgreedTimeTest {
    @Test
    void theAssumedClockOfANewNodeIsNotAgreedUntilPeersAgree() {
        AtomicBoolean peersAgree = new AtomicBoolean();
        ClockCheck clock = new ClockCheck(() -> 1_000, () -> 0, peersAgree::get);
        clock.assume();
        assertThat(clock.agreedMillis()).isZero();

        peersAgree.set(true);
        assertThat(clock.agreedMillis()).isEqualTo(1_000);
    }
}
