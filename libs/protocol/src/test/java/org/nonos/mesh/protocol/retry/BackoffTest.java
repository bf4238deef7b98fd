package org.nonos.mesh.protocol.retry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {

    private static final Backoff BACKOFF = new Backoff(100, 501);

    @Test
    void pausesDoubleUpToTheLimit() {
        assertThat(IntStream.range(0, 5).mapToLong(BACKOFF::pauseMillis)).containsExactly(100L, 200L, 400L, 501L, 501L);
        assertThat(LongStream.iterate(0, BACKOFF::after).limit(6)).containsExactly(0L, 100L, 200L, 400L, 501L, 501L);
    }

    @Test
    void noCountOfFailuresOverflows() {
        assertThat(IntStream.range(3, 200).mapToLong(BACKOFF::pauseMillis)).containsOnly(501L);
        assertThat(BACKOFF.pauseMillis(Integer.MAX_VALUE)).isEqualTo(501);
        assertThat(BACKOFF.after(Long.MAX_VALUE)).isEqualTo(501);
    }

    @Test
    void pausesThatCannotGrowAreRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(0, 1));
        assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(2, 1));
    }
}
