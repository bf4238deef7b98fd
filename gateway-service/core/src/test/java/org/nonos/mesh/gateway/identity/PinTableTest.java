package org.nonos.mesh.gateway.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

class PinTableTest {
    private final PinTable pins = new PinTable(List.of(), () -> {});

    @Test
    void aFloodEvictsNeitherOldPinsNorThoseOfOtherSourcesAndLeavesRoomForNewOnes() {
        int flood = PinTable.MAX_PER_SOURCE * 2;
        for (int i = 0; i <= flood; i++) {
            pins.pin(node(i), Bytes32.ZERO, PinTable.Source.INBOUND);
            if (i == PinTable.MAX_PER_SOURCE) {
                pins.pin(node(i), Bytes32.ZERO, PinTable.Source.OUTBOUND);
            }
        }
        assertThat(pins.all())
                .extracting(PinTable.Pin::node)
                .hasSize(PinTable.MAX_PER_SOURCE + 1)
                .contains(node(0), node(PinTable.MAX_PER_SOURCE / 2 - 1), node(PinTable.MAX_PER_SOURCE), node(flood));
        assertThat(PinTable.parse(pins.text())).isEqualTo(Decoded.ok(pins.all()));
    }

    /** Peers have pinned it: another derivation would lock every upgraded node out. */
    @Test
    void theKeyOfASeedNeverChanges() {
        assertThat(TestIdentities.keyHash(0).hex())
                .isEqualTo("56d5b1ccf1dc0b258c6667896237bdc2ec2a7675cba1bb9aa6d915b5c9f8d8aa");
    }

    private static NodeId node(int number) {
        return NodeId.of(ByteBuffer.allocate(32).putInt(number).array());
    }
}
