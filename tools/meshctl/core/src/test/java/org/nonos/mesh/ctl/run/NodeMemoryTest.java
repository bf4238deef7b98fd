package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeMemoryTest {

    @ParameterizedTest
    @ValueSource(longs = {384, 512, 640, 1_024, 64_000})
    void heapAndAllBesideItFitIntoTheMemoryThatThereIs(long totalMib) {
        assertThat(NodeMemory.heapMib(totalMib) + 250).isLessThanOrEqualTo(totalMib);
        assertThat(NodeMemory.heapMib(totalMib)).isBetween(96L, 512L);
        assertThat(NodeMemory.tooLittle(totalMib)).isEmpty();
    }

    @Test
    void tooLittleIsToldBeforehand() {
        assertThat(NodeMemory.tooLittle(256))
                .hasValueSatisfying(note -> assertThat(note).contains("256 MiB", "it needs 384"));
    }

    @ParameterizedTest
    @CsvSource({"384m, 384", "384 MB, 384", "384MiB, 384", "1g, 1024", "524288k, 512", "300, 300"})
    void sizesAreReadAsPeopleWriteThem(String typed, long mib) {
        assertThat(NodeMemory.mib(typed)).contains(mib);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "lots", "-5m", "1.5g", "99999999999999"})
    void otherTextIsNoSize(String typed) {
        assertThat(NodeMemory.mib(typed)).isEmpty();
    }

    @Test
    void onlyAnEndForWantOfMemoryIsToldAsOne() {
        assertThat(NodeMemory.want(137))
                .hasValueSatisfying(why -> assertThat(why)
                        .startsWith("the node was killed, probably because memory ran out")
                        .contains("--heap"));
        assertThat(NodeMemory.want(3))
                .hasValueSatisfying(why -> assertThat(why).startsWith("the node's heap was full"));
        assertThat(NodeMemory.want(0)).isEmpty();
        assertThat(NodeMemory.want(78)).isEmpty();
        assertThat(NodeMemory.want(143)).isEmpty();
    }
}
