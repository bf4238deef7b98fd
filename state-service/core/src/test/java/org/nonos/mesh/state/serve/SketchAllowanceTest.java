package org.nonos.mesh.state.serve;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SketchAllowanceTest {

    @Test
    void sketchesForOthersTakeOnlySoMuchTime() {
        SketchAllowance allowance = new SketchAllowance();
        int million = 1_000_000;
        int given = 0;
        for (int millis = 0; millis < 10_000; millis += 10) {
            given += allowance.allows(million, millis) ? 1 : 0;
        }
        assertThat(given).isBetween(20, 23);
    }
}
