package org.nonos.mesh.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RoundTripTest {
    @Test
    void aSlowStartIsForgottenAndALastingDelayShowsWithinTwoPings() {
        RoundTrip trip = new RoundTrip();
        for (long sample : new long[] {700_000, 1_500, 90_000}) {
            assertThat(trip.wantsSample()).isTrue();
            trip.measured(sample);
        }
        assertThat(trip.wantsSample()).isFalse();
        assertThat(trip.micros()).isEqualTo(1_500);
        for (long second : new long[] {1_600, 400_000}) {
            trip.measured(900_000);
            assertThat(trip.isInDoubt()).isTrue();
            trip.measured(second);
            assertThat(trip.isInDoubt()).isFalse();
            assertThat(trip.micros()).isEqualTo(second);
        }
    }
}
