package org.nonos.mesh.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PluralsTest {
    @Test
    void onlyOneTakesTheSingular() {
        assertThat(LongStream.of(-2, -1, 0, 1, 2, 21).mapToObj(it -> Plurals.count(it, "unit")))
                .containsExactly("-2 units", "-1 unit", "0 units", "1 unit", "2 units", "21 units");
    }

    @Test
    void aVerbAgreesWithTheNumber() {
        assertThat(Plurals.count(1, "copy is", "copies are")).isEqualTo("1 copy is");
        assertThat(Plurals.count(3, "copy is", "copies are")).isEqualTo("3 copies are");
    }
}
