package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

class PrivateLabelTest {

    private static LabelTarget named(int capsule, String source) {
        return new LabelTarget.Capsule(
                Hashes.sha256(new byte[] {(byte) capsule}), Optional.of(new NodeId(Hashes.domain(source))));
    }

    @Test
    void aRepeatedSourceTakesNoRoomAndIsReadBack() {
        Map<Label, LabelTarget> labels = new TreeMap<>(Map.of(
                new Label("a"), named(1, "laptop"),
                new Label("b"), new LabelTarget.Capsule(Bytes32.ZERO),
                new Label("c"), named(2, "laptop"),
                new Label("d"), named(3, "server")));

        byte[] encoded = LabelCodec.write(new ByteWriter(), labels).toArray();

        assertThat(encoded).hasSize(4 * (6 + 32) + 2 * 32);
        assertThat(LabelCodec.read(new ByteReader(encoded))).isEqualTo(labels);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 32, 63, 65})
    void theFirstPrivateLabelNeedsExactlyAnIdAndASource(int bytes) {
        ByteReader in = new ByteReader(
                new ByteWriter().text("a").u8(5).var(new byte[bytes]).toArray());

        LabelCodec.read(in);

        assertThat(in.failed()).isTrue();
    }
}
