package org.nonos.mesh.gateway.service.web.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class PeerSpeedsTest {
    private static PeerSpeeds speeds(Map<String, Integer> millis, Map<String, Integer> rates) {
        return new PeerSpeeds(millis, rates, UnaryOperator.identity());
    }

    @Test
    void aRelayWithAThinLineIsNamedEvenIfItAnswersQuickly() {
        PeerSpeeds speeds = speeds(Map.of("bob", 5, "carol", 5), Map.of("bob", 50_000, "carol", 3_000_000));

        assertThat(speeds.check().orElseThrow().sentence())
                .contains("bob is slow")
                .doesNotContain("carol");
        assertThat(speeds.slowness("bob")).isPresent();
        assertThat(speeds.slowness("carol")).isEmpty();
    }

    @Test
    void aMemberWithoutAResultIsNamedAndNotCountedAsMeasured() {
        PeerSpeeds speeds = speeds(Map.of("bob", 5, "carol", 5), Map.of("bob", 0, "carol", 3_000_000));

        assertThat(speeds.check().orElseThrow().sentence()).contains("measured 1 member", "No result came from bob.");
        assertThat(speeds.slowness("bob")).isEmpty();
        assertThat(speeds(Map.of("bob", 1), Map.of("bob", 0)).check()).isEmpty();
    }

    @Test
    void oneQuickPeerShowsThatTheOwnLineIsNotToBlame() {
        PeerSpeeds speeds = speeds(Map.of("bob", 408, "carol", 2), Map.of());

        assertThat(speeds.slowness("bob").orElseThrow()).contains("bob is congested");
        assertThat(speeds.ownSlowness()).isEmpty();
        assertThat(speeds.check()).isEmpty();
    }

    @Test
    void theOwnLineIsBlamedIfAllPeersAreSlow() {
        PeerSpeeds speeds = speeds(Map.of("bob", 408, "carol", 700), Map.of("bob", 50_000, "carol", 40_000));

        assertThat(speeds.slowness("carol")).isEmpty();
        assertThat(speeds.ownSlowness().orElseThrow()).contains("own connection");
        assertThat(speeds.check().orElseThrow().remedy()).contains("own connection");
    }
}
