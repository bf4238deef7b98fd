package org.nonos.mesh.protocol.clock;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.core.Clocks;

class ClockCheckTest {
    private long wallMillis = 1_800_000_000_000L;
    private long steadyMillis;
    private boolean peersAgree;
    private final ClockCheck check = new ClockCheck(() -> wallMillis, () -> steadyMillis, () -> peersAgree);

    private boolean confirms() {
        return check.confirms(new Clocks(wallMillis, 1_000 * steadyMillis));
    }

    @Test
    void theAssumedClockOfANewNodeIsNotAgreedUntilPeersAgree() {
        check.assume();

        assertThat(check.confirmedMillis()).isEqualTo(wallMillis);
        assertThat(check.agreedMillis()).isZero();
        assertThat(confirms()).isFalse();
        peersAgree = true;
        assertThat(check.agreedMillis()).isEqualTo(wallMillis);
    }

    @Test
    void aConfirmationOutlastsThePeersAndASmallStep() {
        assertThat(confirms()).isFalse();
        peersAgree = true;
        assertThat(confirms()).isTrue();

        peersAgree = false;
        wallMillis += ClockCheck.TOLERANCE_MILLIS;

        assertThat(confirms()).isTrue();
        assertThat(check.agreedMillis()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {ClockCheck.TOLERANCE_MILLIS + 1, -ClockCheck.TOLERANCE_MILLIS - 1})
    void afterAJumpOnlyFreshAgreementCounts(long jumpMillis) {
        check.assume();
        peersAgree = true;
        assertThat(confirms()).isTrue();

        wallMillis += jumpMillis;
        assertThat(check.confirmedMillis()).isZero();

        wallMillis += ClockCheck.SETTLE_MILLIS;
        steadyMillis += ClockCheck.SETTLE_MILLIS;
        assertThat(confirms()).isTrue();
    }
}
