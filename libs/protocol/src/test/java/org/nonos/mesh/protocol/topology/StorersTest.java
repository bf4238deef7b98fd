package org.nonos.mesh.protocol.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Storers.Storer;
import org.nonos.mesh.protocol.wire.Bytes32;

class StorersTest {

    private static final RadiusRule RULE = new RadiusRule(1_024);

    private final Random random = new Random(16);

    @ParameterizedTest
    @CsvSource({
        "0, 1023, 0",
        "0, 1024, 1",
        "1, 2047, 1",
        "1, 2048, 2",
        "1, 768, 1",
        "1, 767, 0",
        "0, 31000, 5",
        "5, 0, 0"
    })
    void theRadiusFallsLaterThanItRises(int radius, int storers, int next) {
        assertThat(RULE.next(radius, storers)).isEqualTo(next);
    }

    @Test
    void whoIsAskedKeepsTheKeyThoughItsRadiusDiffersByOne() {
        List<Storer> all = IntStream.range(0, 400)
                .mapToObj(number -> storer("net " + number))
                .toList();
        for (int i = 0; i < 100; i++) {
            Bytes32 key = anyKey();
            List<NodeId> asked = new Storers(3, all).draw(key, Set.of(), 8, random);

            assertThat(asked).hasSize(8).doesNotHaveDuplicates();
            for (int radius = 2; radius <= 4; radius++) {
                Storers theirs = new Storers(radius, all);
                assertThat(asked).allMatch(node -> theirs.keeps(node, key));
            }
        }
    }

    @Test
    void aCrowdInOneNetworkComesOnceBeforeAllOthers() {
        List<Storer> all = IntStream.range(0, 100)
                .mapToObj(number -> storer("net " + Math.min(2, number)))
                .toList();

        assertThat(new Storers(0, all).draw(anyKey(), Set.of(), 3, random))
                .contains(all.get(0).node(), all.get(1).node());
    }

    @Test
    void aNodeWithoutAPlaceKeepsEverythingAtRadiusZeroAndNothingAbove() {
        Storer storer = storer("");
        NodeId leaf = new NodeId(anyKey());

        assertThat(new Storers(0, List.of(storer)).keeps(leaf, anyKey())).isTrue();
        assertThat(new Storers(1, List.of(storer)).keeps(leaf, anyKey())).isFalse();
        assertThat(new Storers(1, List.of(storer)).areNeighbours(storer.node(), leaf))
                .isFalse();
    }

    private Storer storer(String network) {
        return new Storer(new NodeId(anyKey()), random.nextLong(), network);
    }

    private Bytes32 anyKey() {
        byte[] bytes = new byte[Bytes32.LENGTH];
        random.nextBytes(bytes);
        return Bytes32.of(bytes);
    }
}
