package org.nonos.mesh.state.service.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect.ServeShard;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.message.StreamMessage;

class ShardSourceTest {
    private static final Bytes32 CAPSULE = Bytes32.ZERO;
    private static final ShardLayout LAYOUT = new ShardLayout(200_000, Coding.FOUR_PLUS_TWO);

    @Test
    void aParityWithAFalseHashIsRefusedAndIsNotTakenForDamage(@TempDir Path folder) throws IOException {
        byte[] content = new byte[200_000];
        new Random(1).nextBytes(content);
        List<byte[]> chunks = LAYOUT.split(0, content);
        List<byte[]> shards = LAYOUT.shards(0, chunks);
        List<Bytes32> hashes = new ArrayList<>(ShardLayout.hashes(shards));
        hashes.set(4, Bytes32.ZERO);
        try (StateStorage storage = StateStorage.open(folder)) {
            storage.content().write(CAPSULE, 0, chunks);
            storage.records().commit(List.of(Tables.generation(CAPSULE, 0, hashes)));
            ShardSource source = new ShardSource(storage);

            assertThat(source.shard(request(4)))
                    .contains(new StreamMessage.Refused(7, StreamMessage.Refusal.NOT_UNDERSTOOD));
            for (int shard : new int[] {0, 3, 5}) {
                assertThat(source.shard(request(shard)).orElseThrow())
                        .isInstanceOfSatisfying(
                                StreamMessage.Shard.class,
                                served -> assertThat(served.content()).isEqualTo(shards.get(shard)));
            }
        }
    }

    @Test
    void aChunkThatIsDamagedAfterItsChecksumWasNotedIsNotServedUntilItIsRepaired(@TempDir Path folder)
            throws IOException {
        byte[] content = new byte[200_000];
        new Random(1).nextBytes(content);
        List<byte[]> chunks = LAYOUT.split(0, content);
        List<Bytes32> hashes = ShardLayout.hashes(LAYOUT.shards(0, chunks));
        try (StateStorage storage = StateStorage.open(folder)) {
            storage.content().write(CAPSULE, 0, chunks);
            storage.content().checksums().remember(chunks, hashes);
            storage.records().commit(List.of(Tables.generation(CAPSULE, 0, hashes)));
            ShardSource source = new ShardSource(storage);
            assertThat(source.shard(request(0))).isPresent();

            byte[] flipped = chunks.getFirst().clone();
            flipped[777] ^= 1;
            // The second chunk has a valid checksum of its own, but lies in the wrong place.
            for (byte[] damaged : List.of(flipped, new byte[flipped.length], chunks.get(1))) {
                storage.content().write(CAPSULE, 0, List.of(damaged));
                assertThat(source.shard(request(0))).isEmpty();
                assertThat(source.undamagedChunk(CAPSULE, LAYOUT, 0)).isEmpty();
            }

            storage.content().write(CAPSULE, 0, chunks);
            assertThat(source.shard(request(0))).isPresent();
        }
    }

    @Test
    void contentForThisNodesOwnUseIsHashedEvenIfItsChecksumFits(@TempDir Path folder) throws IOException {
        List<byte[]> chunks = LAYOUT.split(0, new byte[200_000]);
        List<Bytes32> otherHashes = Collections.nCopies(LAYOUT.shardsOf(0), Bytes32.ZERO);
        try (StateStorage storage = StateStorage.open(folder)) {
            storage.content().write(CAPSULE, 0, chunks);
            storage.content().checksums().remember(chunks.subList(0, 1), otherHashes);
            storage.records().commit(List.of(Tables.generation(CAPSULE, 0, otherHashes)));
            ShardSource source = new ShardSource(storage);

            assertThat(source.undamagedChunk(CAPSULE, LAYOUT, 0)).isPresent();
            assertThat(source.chunk(CAPSULE, LAYOUT, 0)).isEmpty();
            assertThat(source.isThere(CAPSULE, LAYOUT, 0)).isFalse();
        }
    }

    private static ServeShard request(int shard) {
        return new ServeShard(1, 7, CAPSULE, LAYOUT, 0, shard, Optional.empty());
    }
}
