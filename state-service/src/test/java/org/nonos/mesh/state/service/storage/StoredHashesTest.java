package org.nonos.mesh.state.service.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.catalogue.Tables;

class StoredHashesTest {
    private static final Bytes32 CAPSULE = Bytes32.ZERO;

    private static List<Bytes32> hashes(int generation) {
        return List.of(Hashes.sha256(new byte[] {(byte) generation}));
    }

    @Test
    void generationsInARowAreReadOnlyIfNoneIsMissing(@TempDir Path folder) {
        try (StateStorage storage = StateStorage.open(folder)) {
            storage.records()
                    .commit(IntStream.of(0, 1, 2, 4, 5)
                            .mapToObj(generation -> Tables.generation(CAPSULE, generation, hashes(generation)))
                            .toList());
            storage.records().commit(List.of(Tables.generation(hashes(0).getFirst(), 6, hashes(6))));

            assertThat(storage.shardHashes(CAPSULE, 0, 3)).contains(List.of(hashes(0), hashes(1), hashes(2)));
            assertThat(storage.shardHashes(CAPSULE, 4, 2)).contains(List.of(hashes(4), hashes(5)));
            assertThat(storage.shardHashes(CAPSULE, 2, 2)).as("a gap").isEmpty();
            assertThat(storage.shardHashes(CAPSULE, 5, 2))
                    .as("another capsule's")
                    .isEmpty();
            assertThat(storage.shardHashes(CAPSULE, 5, 3)).as("the table's end").isEmpty();
        }
    }
}
