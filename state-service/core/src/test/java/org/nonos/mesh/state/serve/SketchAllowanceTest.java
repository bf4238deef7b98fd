package org.nonos.mesh.state.serve;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SketchAllowanceTest {

    @Test
    void sketchesForOthersTakeOnlySoMuchTime() {
        SketchAllowance allowance = new SketchAllowance();
        int keys = 50_000;
        int given = 0;
        for (int millis = 0; millis < 10_000; millis++) {
            given += allowance.allows(keys, millis) ? 1 : 0;
        }
        assertThat(given).isBetween(400, 441);
    }

    @Test
    void aSketchOfALargeTreeIsRefusedAndCostsNothing() {
        SketchAllowance allowance = new SketchAllowance();
        assertThat(allowance.allows(5_000_000, 0)).isFalse();
        assertThat(allowance.allows(SketchAllowance.MAX_KEYS + 1, 0)).isFalse();
        assertThat(allowance.allows(SketchAllowance.MAX_KEYS, 0)).isTrue();
    }
}
