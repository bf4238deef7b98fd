package org.nonos.mesh.state.reuse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.state.reuse.PreviousVersions.chunk;
import static org.nonos.mesh.state.reuse.PreviousVersions.index;
import static org.nonos.mesh.state.reuse.PreviousVersions.inserted;
import static org.nonos.mesh.state.reuse.PreviousVersions.layout;
import static org.nonos.mesh.state.reuse.PreviousVersions.random;
import static org.nonos.mesh.state.reuse.PreviousVersions.search;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.MissingChunk;

class ChunkFinderTest {
    private static final int CHUNK = ShardLayout.CHUNK_BYTES;

    private static Map<Integer, byte[]> found(byte[] next, byte[] previous) {
        Map<Integer, byte[]> found =
                search(new ChunkFinder(layout(next.length), index(next), previous.length), previous);
        found.forEach((index, content) -> assertThat(content).isEqualTo(chunk(next, index)));
        return found;
    }

    @Test
    void theChecksumIsThatOfTheSpecification() {
        assertThat(RollingChecksum.of("abc".getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo(0x018090140e6e2bf9L);
    }

    /** The finder reads blocks of 32 chunks, so these offsets put the first match on both sides of a block's end. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 31 * CHUNK, 31 * CHUNK + 1, 32 * CHUNK - 1})
    void allChunksAreFoundAtAnyOffset(int offset) {
        byte[] next = random(1, 3 * CHUNK + 17);

        assertThat(found(next, inserted(next, 0, random(2, offset)))).hasSize(4);
    }

    @Test
    void anInsertionCostsTheChunksThatItTouches() {
        byte[] previous = random(1, 6 * CHUNK + 17);

        assertThat(found(inserted(previous, 2 * CHUNK - 5, random(2, 100_000)), previous))
                .containsOnlyKeys(0, 4, 5, 6, 7);
    }

    @Test
    void equalChunksAreAllFoundAndAShorterVersionHasNone() {
        assertThat(found(new byte[5 * CHUNK], new byte[CHUNK])).hasSize(5);
        assertThat(found(new byte[CHUNK + 100], new byte[99])).isEmpty();
    }

    @Test
    void aFalseChecksumCostsOneHashThoughItMatchesEverywhere() {
        byte[] next = random(1, 4 * CHUNK);
        byte[] previous = new byte[8 * CHUNK];
        for (int i = 0; i < previous.length; i++) {
            previous[i] = (byte) (i % 4);
        }
        List<MissingChunk> lies = index(next).stream()
                .map(it -> new MissingChunk(it.index(), RollingChecksum.of(previous, it.index(), CHUNK), it.hash()))
                .toList();
        ChunkFinder finder = new ChunkFinder(layout(next.length), lies, previous.length);

        assertThat(search(finder, previous)).isEmpty();
        assertThat(finder.hashes()).isEqualTo(4);
    }

    @Test
    void aPublisherCannotPassAFullChunkOffAsTheShortLastOne() {
        byte[] previous = random(1, 2 * CHUNK);
        byte[] full = Arrays.copyOf(previous, CHUNK);
        List<MissingChunk> last = List.of(new MissingChunk(1, RollingChecksum.of(full), Hashes.sha256(full)));

        assertThat(search(new ChunkFinder(layout(CHUNK + 5), last, previous.length), previous))
                .isEmpty();
    }

    @Test
    void aBatchOfALargeCapsuleIsLookedForNearItsOwnPlace() {
        ShardLayout large = new ShardLayout(20L << 30, Coding.FOUR_PLUS_TWO);
        List<MissingChunk> missing = List.of(new MissingChunk((int) ((16L << 30) / CHUNK), 1, Hashes.sha256()));

        assertThat(new ChunkFinder(large, missing, large.length()).next().map(ChunkFinder.Block::offset))
                .contains(15L << 30);
        assertThat(new ChunkFinder(large, missing, 14L << 30).next()).isEmpty();
    }
}
