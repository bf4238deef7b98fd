package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;

class RecordTableTest {
    private static NodeId id(int number) {
        return new NodeId(Hashes.sha256(new ByteWriter().u32(number).toArray()));
    }

    @Test
    void aFloodThroughAnHonestPeerEvictsNeitherOldNorVerifiedNodesAndShutsNobodyOut() {
        RecordTable table = new RecordTable(new DiscoveryLimits(64, 16, 1, 1_024, 20, 200, 16));
        table.verified(new VerifiedNodes(Map.of(id(100), "11.1")));
        IntStream.range(0, 1_000)
                .forEach(i -> table.insert(new KnownNode(id(i), ExchangeChannel.NAME, null, "honest")));
        assertThat(table.all()).extracting(node -> node.id).hasSize(16).contains(id(0), id(7), id(100), id(999));
    }
}
