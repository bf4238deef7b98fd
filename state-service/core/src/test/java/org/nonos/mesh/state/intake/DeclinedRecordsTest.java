package org.nonos.mesh.state.intake;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

class DeclinedRecordsTest {

    @Test
    void ofWhatWasDeclinedOnlySoMuchIsRememberedAndForAnHour() {
        DeclinedRecords declined = new DeclinedRecords(3);
        for (int i = 0; i < 4; i++) {
            declined.add(id(i), i);
        }
        assertThat(declined.size()).isEqualTo(3);
        assertThat(declined.contains(start(0))).isFalse();
        assertThat(declined.contains(start(1))).isTrue();
        declined.forget(id(2));
        assertThat(declined.contains(start(2))).isFalse();
        assertThat(declined.forgotten()).isEqualTo(2);
        declined.tick(DeclinedRecords.HOLDS_MILLIS + 1);
        assertThat(declined.contains(start(1))).isFalse();
        assertThat(declined.contains(start(3))).isTrue();
        declined.forgetAll();
        assertThat(declined.size()).isZero();
    }

    private static Bytes32 id(int number) {
        return Hashes.sha256(new ByteWriter(4).u32(number).toArray());
    }

    private static long start(int number) {
        return id(number).start();
    }
}
