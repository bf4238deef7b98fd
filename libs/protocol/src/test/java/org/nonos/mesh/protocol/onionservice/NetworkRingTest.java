package org.nonos.mesh.protocol.onionservice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

class NetworkRingTest {
    private static final DescriptorRing RING = new DescriptorRing(new byte[8], new ServicePeriod(7));

    private static NodeId id(int number) {
        return new NodeId(Hashes.sha256(new ByteWriter().u32(number).toArray()));
    }

    private static Map<NodeId, String> nodes(int count, IntFunction<String> network) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(NetworkRingTest::id, network::apply));
    }

    @Test
    void furtherKeysInANetworkTakeNoPlaceFromAnother() {
        Map<NodeId, String> flooded = nodes(2_000, i -> "11." + Math.min(i, 20));
        NetworkRing before = new NetworkRing(RING, nodes(21, i -> "11." + i));
        NetworkRing after = new NetworkRing(RING, flooded);
        for (int key = 0; key < 100; key++) {
            Bytes32 start = RING.placeOfDescriptor(id(key));
            assertThat(after.nearest(start, 6))
                    .extracting(flooded::get)
                    .containsExactlyElementsOf(
                            before.nearest(start, 6).stream().map(flooded::get).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10.244"})
    void withinOneNetworkItIsTheRingOfNodes(String network) {
        Map<NodeId, String> all = nodes(30, _ -> network);
        assertThat(new NetworkRing(RING, all).nearest(RING.placeOfDescriptor(id(99)), 6))
                .isEqualTo(RING.directories(id(99), all.keySet()));
    }
}
