package org.nonos.mesh.kit.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TicksTest {
    private static final long MILLI = 1_000_000;

    @Test
    void eachInputIsDueOnceAfterItsPeriodHoweverLongTheLoopWasBusy() {
        Ticks<String> ticks = new Ticks<>();
        List<String> taken = new ArrayList<>();
        assertThat(ticks.nanosUntilNext(0)).isEqualTo(Long.MAX_VALUE);
        ticks.add("often", 10, 0);
        ticks.add("seldom", 100, 0);

        ticks.takeDue(9 * MILLI, taken::add);
        assertThat(taken).isEmpty();
        assertThat(ticks.nanosUntilNext(9 * MILLI)).isEqualTo(MILLI);

        ticks.takeDue(95 * MILLI, taken::add);
        assertThat(taken).containsExactly("often");
        assertThat(ticks.nanosUntilNext(95 * MILLI)).isEqualTo(5 * MILLI);

        ticks.takeDue(100 * MILLI, taken::add);
        assertThat(taken).containsExactly("often", "seldom");
    }
}
