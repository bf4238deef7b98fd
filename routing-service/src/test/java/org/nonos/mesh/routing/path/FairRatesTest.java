package org.nonos.mesh.routing.path;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Hashes;

class FairRatesTest {
    private static NodeId node(int name) {
        return new IdentityKey(Hashes.sha256(new byte[] {(byte) name}).toArray()).nodeId();
    }

    @ParameterizedTest
    @CsvSource({"ab, 10", "ab ba, 10", "ab cd, 12", "ab bc ca, 12.5", "ad bd cd, 2"})
    void pathsDivideTheRelaysThatTheyShare(String relays, double total) {
        List<Path> paths = Arrays.stream(relays.split(" "))
                .map(it -> new Path(
                        (it + "z").chars().mapToObj(FairRatesTest::node).toList(), false, ""))
                .toList();

        assertThat(FairRates.total(paths, Map.of(node('a'), 10.0, node('b'), 10.0, node('c'), 5.0, node('d'), 2.0)))
                .isBetween(total - 1e-9, total + 1e-9);
    }
}
