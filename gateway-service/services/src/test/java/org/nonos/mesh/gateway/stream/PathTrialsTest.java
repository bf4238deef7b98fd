package org.nonos.mesh.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads over a round trip of 400 ms. Rates are in MB/s. */
class PathTrialsTest {

    private static final int DELAY_MICROS = 200_000;

    private final TestBond bond = new TestBond(39, StreamLimits.defaults(), 4 << 20);

    @ParameterizedTest
    @CsvSource({"0.3, 3, 2, 2", "0.3, 0.1, 3, 1", "3, 0.3, 1, 1"})
    @Tag("slow")
    void aSlowPathIsComparedWithAtMostTwoOthersAndTheFasterStays(double first, double others, int opened, int kept) {
        bond.legDelayMicros = DELAY_MICROS;
        bond.bytesPerMicro = others;
        bond.leg(DELAY_MICROS, first);
        bond.pass(1_000_000);
        TestBond.Writer writer = bond.new Writer(TestBond.SERVER, 20_000_000, 32_000);
        bond.pass(90_000_000);

        assertThat(bond.legsOpened).isEqualTo(opened);
        assertThat(bond.preferredLeg).isEqualTo(kept);
        assertThat(bond.standing())
                .filteredOn(wire -> !wire.pipes[TestBond.OPENER].closing)
                .extracting(wire -> wire.number)
                .containsExactly(kept);
        assertThat(bond.ends[TestBond.OPENER].digest).isEqualTo(writer.digest);
        assertThat(bond.ends[TestBond.SERVER].resent).isZero();
    }

    /** Flow control lets a circuit queue what it delivers in 250 ms. */
    @ParameterizedTest
    @CsvSource({"1.2, 2", "2, 1"})
    void aPathWithAFullQueueIsLeftOnlyIfRoutingWouldCallItVerySlow(double rate, int opened) {
        bond.legDelayMicros = DELAY_MICROS;
        bond.bytesPerMicro = 4;
        TestBond.Wire first = bond.leg(DELAY_MICROS, rate);
        bond.pass(1_000_000);
        first.pipes[TestBond.SERVER].queueMicros = 250_000;
        bond.new Writer(TestBond.SERVER, 20_000_000, 32_000);
        bond.pass(30_000_000);

        assertThat(bond.legsOpened).isEqualTo(opened);
    }

    @Test
    void theTrialBeginsWithinFiveSecondsOfTheFirstByte() {
        bond.leg(DELAY_MICROS, 0.5);
        bond.pass(1_000_000);
        bond.new Writer(TestBond.SERVER, 5_000_000, 32_000);
        bond.pass(5_000_000);

        assertThat(bond.legsOpened).isEqualTo(2);
    }

    @Test
    void aProgramThatSendsSlowlyCausesNoTrial() {
        bond.leg(DELAY_MICROS, 3);
        bond.new Writer(TestBond.SERVER, 5_000_000, 32_000).pauseMicros = 50_000;
        bond.pass(30_000_000);

        assertThat(bond.legsOpened).isOne();
    }
}
