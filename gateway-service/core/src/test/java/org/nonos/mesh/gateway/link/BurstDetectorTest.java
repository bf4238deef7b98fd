package org.nonos.mesh.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BurstDetectorTest {

    private static final int CELL_BYTES = 4096;

    private final BurstDetector detector = new BurstDetector(0);
    private long nowMillis;

    @Test
    void eachDownloadAfterSingleCellsIsOneBurst() {
        for (int download = 0; download < 3; download++) {
            assertThat(bursts(20, CELL_BYTES, 250, false)).isZero();
            assertThat(bursts(5_000, CELL_BYTES, 2, false)).isOne();
        }
    }

    @Test
    void aPauseTakesASecond() {
        assertThat(bursts(5, 8 * CELL_BYTES, 999, false)).isZero();
        assertThat(bursts(5, 8 * CELL_BYTES, 1_000, false)).isEqualTo(5);
    }

    @Test
    void waitingForASlowSocketIsNoPause() {
        assertThat(bursts(10, 8 * CELL_BYTES, 3_000, true)).isOne();
        assertThat(bursts(1, CELL_BYTES, 3_000, false)).isZero();
        assertThat(bursts(1, 8 * CELL_BYTES, 3_000, false)).isOne();
    }

    private int bursts(int writes, int bytes, long intervalMillis, boolean moreQueued) {
        int bursts = 0;
        for (int i = 0; i < writes; i++) {
            nowMillis += intervalMillis;
            bursts += detector.written(bytes, moreQueued, nowMillis) ? 1 : 0;
        }
        return bursts;
    }
}
