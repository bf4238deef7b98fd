package org.nonos.mesh.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class Bytes32Test {

    @Test
    void everyByteCountsUnsignedAndBeforeAllThatFollow() {
        for (int at = 0; at < Bytes32.LENGTH; at++) {
            byte[] high = new byte[Bytes32.LENGTH];
            high[at] = (byte) 0x80;
            byte[] low = new byte[Bytes32.LENGTH];
            Arrays.fill(low, at, low.length, (byte) 0xff);
            low[at] = 0x7f;
            assertThat(Bytes32.of(high))
                    .isGreaterThan(Bytes32.of(low))
                    .isNotEqualTo(Bytes32.ZERO)
                    .isEqualTo(Bytes32.of(high));
            assertThat(Bytes32.of(high).at(at)).isEqualTo(0x80);
            assertThat(Bytes32.of(low).toArray()).isEqualTo(low);
        }
    }
}
