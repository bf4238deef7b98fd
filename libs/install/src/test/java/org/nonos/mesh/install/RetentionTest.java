package org.nonos.mesh.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;

class RetentionTest {
    private static final long GIB = 1L << 30;
    private static final long NOW = 10 * Retention.GRACE_MILLIS;

    private static int staying(int count, long ageMillis, long ownBytes, long usableBytes) {
        return new Retention(NOW, ownBytes, usableBytes, 100 * GIB)
                .countStaying(Collections.nCopies(count, new Retention.Term(0, NOW - ageMillis, ownBytes)));
    }

    @Test
    void cheapReleasesStayWhateverTheirAge() {
        assertThat(staying(30, NOW, 1_000_000, 50 * GIB)).isEqualTo(30);
        assertThat(staying(101, NOW, 1_000, 50 * GIB)).isEqualTo(100);
    }

    @Test
    void beyondTheBudgetAReleaseStaysForADay() {
        assertThat(staying(10, Retention.GRACE_MILLIS - 1, GIB / 4, 50 * GIB)).isEqualTo(10);
        assertThat(staying(10, Retention.GRACE_MILLIS, GIB / 4, 50 * GIB)).isEqualTo(4);
        assertThat(staying(10, NOW, 3 * GIB, 50 * GIB)).isEqualTo(1);
    }

    @Test
    void aFillingDiskEndsTheDayEarly() {
        assertThat(staying(10, 0, GIB / 4, 9 * GIB)).isEqualTo(6);
        assertThat(staying(10, 0, 1_000, GIB / 2)).isZero();
    }
}
