package org.nonos.mesh.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SizesAndDurationsTest {

    @ParameterizedTest
    @CsvSource({"1.5h,PT90M", "2 Weeks,P14D", "'1 day, 2 hrs.',PT26H", "3_600s,PT1H", "-1m30s,PT-90S", "5ms,PT0.005S"})
    void aDurationIsTheSumOfItsParts(String typed, Duration meant) {
        assertThat(Durations.parse(typed)).contains(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", "7", "1M", "1h30", "1,500s", "1.5ms", "1h-5m", "99999999999 months"})
    void anUnclearOrUnrepresentableDurationIsRefused(String typed) {
        assertThat(Durations.parse(typed)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1,1 second", "119000,119 seconds", "120000,2 minutes", "86400000,24 hours", "250000000,3 days"})
    void aDurationIsRoundedToTheLargestUnitOfWhichThereAreTwo(long millis, String text) {
        assertThat(Durations.formatRounded(millis)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"1 byte,1", "'1,5G',1500000000", "1.7KiB,1740.8", "99999999T,99999999e12"})
    void aSizeIsExact(String typed, BigDecimal bytes) {
        assertThat(ByteSizes.parse(typed).orElseThrow()).isEqualByComparingTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"999,999 B,999 bytes", "9960,9.96 kB,10 kB", "99960,100 kB,100 kB", "999500,1.00 MB,1.0 MB"})
    void roundingASizeAddsNoDigit(long bytes, String text, String rounded) {
        assertThat(ByteSizes.format(bytes)).isEqualTo(text);
        assertThat(ByteSizes.formatRounded(bytes)).isEqualTo(rounded);
    }
}
