package org.nonos.mesh.ctl.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressTimeoutTest {
    @ParameterizedTest
    @CsvSource({"0,0,120", "1,9999,120", "5,600,720", "100,9999,3600"})
    void lastsWhileTheProcessComputes(int cpuPercent, int busySeconds, int overAtSeconds) {
        AtomicLong seconds = new AtomicLong();
        ProgressTimeout timeout = new ProgressTimeout(
                Duration.ofMinutes(2),
                () -> Duration.ofHours(5).plusMillis(10 * Math.min(seconds.get(), busySeconds) * cpuPercent),
                () -> 1_000 * seconds.get());
        while (!timeout.isOver() && seconds.get() < 9_999) {
            seconds.incrementAndGet();
        }
        assertThat(seconds).hasValue(overAtSeconds);
    }
}
