package org.nonos.mesh.state.service.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.catalogue.Tables;

class ShardPathsTest {
    @Test
    void pathsAreThoseOfTheWholeTreeAndTheCacheKeepsToItsBytes(@TempDir Path folder) {
        try (StateStorage storage = StateStorage.open(folder)) {
            ShardPaths paths = new ShardPaths(storage, 2_000);
            for (int generations : new int[] {1, 63, 64, 65, 129, 323}) {
                Bytes32 id = Hashes.sha256(new byte[generations]);
                ShardLayout layout = new ShardLayout(4L * ShardLayout.CHUNK_BYTES * generations, Coding.FOUR_PLUS_TWO);
                assertThat(paths.of(id, layout, 0)).isEmpty();
                storage.records()
                        .commit(IntStream.range(0, generations)
                                .mapToObj(at -> Tables.generation(id, at, hashes(at)))
                                .toList());
                ShardTree tree = new ShardTree(IntStream.range(0, generations)
                        .mapToObj(at -> ShardTree.leaf(hashes(at)))
                        .toList());

                for (int at = 0; at < generations; at++) {
                    assertThat(paths.of(id, layout, at)).contains(new ShardPaths.Proved(hashes(at), tree.path(at)));
                }
                assertThat(paths.treeBytes()).isBetween(1L, 2_000L);
            }
        }
    }

    private static List<Bytes32> hashes(int generation) {
        return List.of(Hashes.sha256(new byte[generation]));
    }
}
