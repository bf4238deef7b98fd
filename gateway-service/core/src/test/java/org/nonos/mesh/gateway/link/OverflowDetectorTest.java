package org.nonos.mesh.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OverflowDetectorTest {

    private final OverflowDetector detector = new OverflowDetector();
    private long retransmitted;

    OverflowDetectorTest() {
        detector.reset(new OverflowDetector.Sample(60_000, 0, 1_448));
    }

    @Test
    void neitherRandomLossNorAQueueAloneIsAnOverflow() {
        assertThat(changes(65, 10, 0)).isFalse();
        assertThat(changes(160, 1, 100)).isFalse();
    }

    @Test
    void lossBehindAFullQueueIsAnOverflowUntilTheQueueHasStayedShort() {
        assertThat(changes(160, 8, 0)).isTrue();
        assertThat(changes(130, 0, 5_000)).isFalse();
        assertThat(changes(62, 0, 4_999 + OverflowDetector.CALM_MILLIS)).isFalse();
        assertThat(detector.isOverflowing()).isTrue();

        assertThat(changes(62, 0, 5_000 + OverflowDetector.CALM_MILLIS)).isTrue();
        assertThat(detector.isOverflowing()).isFalse();
    }

    private boolean changes(long rttMillis, int lostSegments, long nowMillis) {
        assertThat(detector.written(OverflowDetector.SAMPLE_BYTES - 1)).isFalse();
        assertThat(detector.written(1)).isTrue();
        retransmitted += lostSegments;
        return detector.sampled(new OverflowDetector.Sample(1_000 * rttMillis, retransmitted, 1_448), nowMillis);
    }
}
