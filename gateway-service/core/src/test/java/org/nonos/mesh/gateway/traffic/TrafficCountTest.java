package org.nonos.mesh.gateway.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrafficCountTest {

    private static final long LIMIT = 1_000_000;

    private static TrafficCount exhaustedOn(String day, int resetDay) {
        return new TrafficCount(
                new TrafficPlan(LIMIT, resetDay, TrafficPlan.Direction.BOTH),
                new TrafficCount.Usage(LocalDate.parse(day), LIMIT, 0));
    }

    private static long usedOn(TrafficCount count, String day) {
        count.add(0, 0, LocalDate.parse(day));
        return count.usedBytes();
    }

    @ParameterizedTest
    @CsvSource({
        "899999,NORMAL",
        "900000,SAVING",
        "949999,SAVING",
        "950000,REFUSING",
        "999999,REFUSING",
        "1000000,EXHAUSTED"
    })
    void eachStageBeginsAtItsShareOfTheLimit(long usedBytes, TrafficStage stage) {
        assertThat(TrafficStage.of(usedBytes, LIMIT)).isEqualTo(stage);
        assertThat(TrafficStage.of(usedBytes, 0)).isEqualTo(TrafficStage.NORMAL);
    }

    @ParameterizedTest
    @CsvSource({
        "1,2026-12-01,2027-01-01",
        "15,2026-12-14,2026-12-15",
        "31,2027-01-31,2027-02-28",
        "31,2028-02-29,2028-03-31"
    })
    void theCountStartsAgainOnTheResetDay(int resetDay, String counted, LocalDate reset) {
        TrafficCount count = exhaustedOn(counted, resetDay);

        assertThat(usedOn(count, reset.minusDays(1).toString())).isEqualTo(LIMIT);
        assertThat(count.nextReset()).isEqualTo(reset);
        assertThat(usedOn(count, reset.toString())).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1970-01-01", "2026-04-30"})
    void aClockThatIsBehindForAWhileResetsNothing(String wrongDay) {
        TrafficCount count = exhaustedOn("2026-05-17", 1);

        assertThat(usedOn(count, wrongDay)).isEqualTo(LIMIT);
        assertThat(usedOn(count, "2026-05-18")).isEqualTo(LIMIT);
    }

    @Test
    void aCountFromTheFutureEndsWithTheCurrentPeriod() {
        TrafficCount count = exhaustedOn("2036-05-17", 1);

        assertThat(usedOn(count, "2026-05-18")).isEqualTo(LIMIT);
        assertThat(usedOn(count, "2026-06-01")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"BOTH,330", "SENT,110"})
    void onlyTheChosenDirectionsCount(TrafficPlan.Direction direction, long usedBytes) {
        TrafficCount count = new TrafficCount(
                new TrafficPlan(LIMIT, 1, direction), new TrafficCount.Usage(LocalDate.EPOCH, 100, 200));

        count.add(10, 20, LocalDate.EPOCH);

        assertThat(count.usedBytes()).isEqualTo(usedBytes);
    }

    @Test
    void aLimitWithoutItsUnitAndAnImpossibleDayAreRefused() {
        assertThatThrownBy(() -> TrafficPlan.check(500, 1)).hasMessageContaining("with its unit");
        assertThatThrownBy(() -> TrafficPlan.check(LIMIT, 32)).hasMessageContaining("reset-day");
    }
}
