package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.option.TypedDuration;
import org.nonos.mesh.ctl.option.TypedSize;

class TypedAmountsTest {

    @ParameterizedTest
    @CsvSource({"7d,P7D", "7 Days,P7D", "2w,P14D", "'1,5h',PT90M", "1d 12h,PT36H", "15m,PT15M"})
    void durationsAreReadAsTyped(String typed, Duration meant) {
        assertThat(new TypedDuration().convert(typed)).isEqualTo(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7", "1M", "0d", "-1d", "1d12", "1.500h", "1 year"})
    void unclearDurationsAreRefused(String typed) {
        assertThatThrownBy(() -> new TypedDuration().convert(typed)).hasMessageContaining("not a duration");
    }

    @ParameterizedTest
    @CsvSource({"5G,5000000000", "5 gb,5000000000", "500MiB,524288000", "'1,5T',1500000000000", "65536,65536"})
    void sizesAreReadAsTyped(String typed, long meant) {
        assertThat(new TypedSize().convert(typed)).isEqualTo(meant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "0G", "-5G", "1,500M", "99999999T"})
    void unclearSizesAreRefused(String typed) {
        assertThatThrownBy(() -> new TypedSize().convert(typed)).hasMessageContaining("not a size");
    }
}
