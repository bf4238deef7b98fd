package org.nonos.mesh.state.ceremony;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.groth16.KeyTable;
import org.nonos.mesh.protocol.wire.Bytes32;

class ReceiptKeysTest {

    private static final Bytes32 CIRCUIT = number(1_000);

    private static Bytes32 number(int number) {
        return Bytes32.of(ByteBuffer.allocate(32).putInt(28, number).array());
    }

    @Test
    void onlyKeysOfTheReceiptsCircuitServe() {
        ReceiptKeys keys = new ReceiptKeys(Optional.of(CIRCUIT));
        assertThat(keys.isMissing()).isTrue();

        assertThat(keys.add(number(1), number(1_001))).isFalse();
        assertThat(keys.isMissing()).isTrue();
        assertThat(keys.add(number(2), CIRCUIT)).isTrue();

        assertThat(keys.ids()).containsExactly(number(2));
        assertThat(keys.isMissing()).isFalse();
    }

    @Test
    void whereReceiptsAreNotProvenSoNoKeyServesAndNoneIsMissing() {
        ReceiptKeys keys = new ReceiptKeys(Optional.empty());

        assertThat(keys.add(number(1), CIRCUIT)).isFalse();
        assertThat(keys.isMissing()).isFalse();
    }

    @Test
    void theNewestServeAndOneThatComesAgainIsTheNewest() {
        ReceiptKeys keys = new ReceiptKeys(Optional.of(CIRCUIT));
        for (int i = 0; i < KeyTable.MAX_KEYS; i++) {
            keys.add(number(i), CIRCUIT);
        }
        keys.add(number(0), CIRCUIT);
        keys.add(number(100), CIRCUIT);

        assertThat(keys.ids())
                .hasSize(KeyTable.MAX_KEYS)
                .doesNotContain(number(1))
                .endsWith(number(0), number(100));
    }

    @Test
    void ofEarlierRunsTheLastAcceptedAreReadInTheirOrder() {
        List<AcceptedKey> accepted = new ArrayList<>();
        for (int i = 0; i < KeyTable.MAX_KEYS + 3; i++) {
            accepted.add(new AcceptedKey(number(500 + i), number(i), 1_000L * i));
        }
        Collections.shuffle(accepted, new Random(3));

        assertThat(ReceiptKeys.worthReading(accepted))
                .hasSize(KeyTable.MAX_KEYS)
                .startsWith(number(3), number(4))
                .endsWith(number(KeyTable.MAX_KEYS + 2));
        assertThat(ReceiptKeys.newest(accepted, 1)).containsExactly(number(KeyTable.MAX_KEYS + 2));
        assertThat(ReceiptKeys.newest(accepted, 0)).isEmpty();
    }
}
