package org.nonos.mesh.state.reuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage.Index;

class IndexPageTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 127, 128, 129, 257, 600})
    void eachPageIsProvedOnItsOwnAndNothingElsePassesForIt(int generations) {
        ShardLayout layout = new ShardLayout((6L * generations - 3) * ShardLayout.CHUNK_BYTES, Coding.SIX_PLUS_TWO);
        List<List<Bytes32>> hashes = IntStream.range(0, generations)
                .mapToObj(generation -> IntStream.range(0, layout.shardsOf(generation))
                        .mapToObj(
                                shard -> Hashes.sha256((generation + "/" + shard).getBytes(StandardCharsets.US_ASCII)))
                        .toList())
                .toList();
        ShardTree tree = new ShardTree(hashes.stream().map(ShardTree::leaf).toList());

        for (int number = 0; number < IndexPage.count(layout); number++) {
            IndexPage page = new IndexPage(layout, number);
            List<List<Bytes32>> own =
                    page.generations().stream().map(hashes::get).toList();
            long[] checksums = new long
                    [page.generations().stream().mapToInt(layout::chunksOf).sum()];
            Index answer = page.answer(1, own, checksums, tree);
            List<Bytes32> changed = new ArrayList<>(answer.hashes());
            changed.set(changed.size() - 1, Bytes32.ZERO);
            int bytes = answer.messageBytes();

            assertThat(StreamCodec.decode(StreamCodec.encode(answer)).asOptional())
                    .contains(answer);
            assertThat(page.check(answer, tree.root()).orElseThrow())
                    .map(IndexPage.Entry::hashes)
                    .isEqualTo(own);
            assertThat(List.of(
                            new Index(1, changed, answer.checksums(), answer.path(), bytes),
                            new Index(1, List.of(Bytes32.ZERO), answer.checksums(), answer.path(), bytes),
                            new Index(1, answer.hashes(), List.of(1L), answer.path(), bytes),
                            new Index(1, answer.hashes(), answer.checksums(), List.of(Bytes32.ZERO), bytes),
                            new Index(1, answer.hashes(), answer.checksums(), answer.path(), bytes - 1)))
                    .allMatch(forged -> page.check(forged, tree.root()).isEmpty());
            if (number > 0) {
                assertThat(new IndexPage(layout, number - 1).check(answer, tree.root()))
                        .isEmpty();
            }
        }
    }
}
