package org.nonos.mesh.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a link recognises a slow line, and how little it then leaves in its socket. */
class SlowLinkTest {

    /** Returns whether ten records of one cell, whose rest follows their first packet after this pause, make a report. */
    private static boolean reports(long pauseMillis, int bytesBetween) {
        TrickleDetector detector = new TrickleDetector();
        boolean reported = false;
        for (long at = 1_000; at <= 10_000; at += 1_000) {
            reported |= detector.read(1_448, true, at);
            reported |= detector.read(2_676, false, at + pauseMillis);
            reported |= detector.read(bytesBetween, false, at + pauseMillis);
        }
        return reported;
    }

    @ParameterizedTest
    @CsvSource({"350, 0, true", "175, 0, true", "22, 0, false", "350, 200000, false"})
    void recordsThatArriveSlowlyAreReportedUnlessAFastLineHasLostAPacket(
            long pauseMillis, int bytesBetween, boolean slow) {
        assertThat(reports(pauseMillis, bytesBetween)).isEqualTo(slow);
    }

    @ParameterizedTest
    @CsvSource({"0, 14480, 8000, 1", "4096, 14480, 8000, 0", "0, 14480, 2000000, 4", "60000, 500000, 12000000, 108"})
    void aSocketTakesWhatItWillSendNext(long unsentBytes, long windowBytes, long bytesPerSecond, int cells) {
        assertThat(new SendRoom(unsentBytes, windowBytes, bytesPerSecond).cells())
                .isEqualTo(cells);
    }

    @Test
    void aLinkIsFastOnlyAfterMoreThanItsSocketHolds() {
        WritePace pace = new WritePace();
        pace.written(190_000, 0, 0);
        assertThat(pace.isFast(0)).isFalse();

        pace.written(80_000, 0, 100);
        assertThat(pace.isFast(100)).isTrue();
        assertThat(pace.isFast(5_000)).isFalse();

        pace.written(61_000, 8_000, 13_000);
        assertThat(pace.isSlow()).isTrue();
    }

    @Test
    void aNodeThatReadsASlowLineAsksForNoProbeForTenMinutes() {
        ProbeBudget budget = new ProbeBudget();
        budget.lineWasSlow(1_000);

        assertThat(budget.mayAsk(600_000)).isFalse();
        assertThat(budget.mayAsk(601_000)).isTrue();
    }
}
