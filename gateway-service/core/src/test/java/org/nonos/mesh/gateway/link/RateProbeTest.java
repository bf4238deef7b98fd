package org.nonos.mesh.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RateProbeTest {

    private final RateProbe asker = new RateProbe();
    private final RateProbe sender = new RateProbe();
    private final ProbeBudget budget = new ProbeBudget();

    @ParameterizedTest
    @CsvSource({"160, 100000, 11", "32, 500000, 48", "2, 8000000, 64", "0, 12500000, 64"})
    void bothEndsLearnTheRateAndASlowLineSendsLess(int frameMillis, int rate, int frames) {
        budget.open();
        asker.ask(0);
        assertThat(sender.serve(budget, 0)).isTrue();
        for (long frame = 0; frame < frames; frame++) {
            byte[] padding =
                    sender.nextOfBurst(frame * frameMillis).orElseThrow().payload();
            asker.arrived(padding, frame * frameMillis).ifPresent(report -> sender.reported(report.payload()));
            assertThat(sender.arrived(padding, 0)).as("not asked for").isEmpty();
        }

        assertThat(sender.nextOfBurst(60_000)).isEmpty();
        assertThat(asker.peerRate()).isEqualTo(sender.ownRate()).isEqualTo(rate);
        assertThat(asker.recentPeerRate(10_000)).isEqualTo(rate);
        assertThat(asker.recentPeerRate(30_000)).isZero();
        assertThat(asker.isDue(3_600_000)).isFalse();
        assertThat(sender.serve(budget, 3_600_000)).isFalse();
    }

    @Test
    void newLinksCannotMakeANodeSendMoreThanItsBudget() {
        assertThat(sender.serve(budget, 0)).as("a metered node").isFalse();
        budget.open();

        assertThat(LongStream.range(0, 3_600).filter(second -> new RateProbe().serve(budget, 1_000 * second)))
                .containsExactly(0L, 2L, 4L, 6L, 8L, 10L, 12L, 14L);
    }

    @Test
    void aMemberGetsFurtherBurstsWithinABudget() {
        assertThat(sender.serveMember(budget, 0)).as("a metered node").isFalse();
        budget.open();

        assertThat(LongStream.range(0, 3_000).filter(second -> sender.serveMember(budget, 1_000 * second)))
                .hasSize(32)
                .startsWith(0L, 20L, 40L);
    }
}
