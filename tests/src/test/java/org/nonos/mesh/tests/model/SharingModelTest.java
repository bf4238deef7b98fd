package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs drawn sequences of {@link Step}s on the real roles and folder logic, and shrinks the first that breaks a promise.
 * {@code -Dmodel.seed=N} sets the first seed, and {@code -Dmodel.minutes=N} goes on for that long.
 */
@Tag("slow")
class SharingModelTest {
    private static final int SEQUENCES = 30;

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void noSequenceLeaksOrLosesFiles() throws IOException {
        long first = Long.getLong("model.seed", 1);
        AtomicLong last = new AtomicLong();
        assertThat(Search.run(Search.seeds(first, SEQUENCES, Long.getLong("model.minutes", 0))
                        .peek(last::set)))
                .isEmpty();
        System.out.println("seeds " + first + " to " + last + " keep all promises");
    }
}
