package org.nonos.mesh.state.service.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.ShardLayout;

class DeltaUploadTest {

    private static final int CHUNK = ShardLayout.CHUNK_BYTES;

    private final byte[] base = new byte[2 * CHUNK + 100];
    private final ByteArrayOutputStream result = new ByteArrayOutputStream();
    private int damagedChunk = -1;

    private DeltaUpload upload(long length) {
        new Random(1).nextBytes(base);
        return new DeltaUpload(
                base.length,
                index -> Optional.of(
                                Arrays.copyOfRange(base, index * CHUNK, Math.min(base.length, (index + 1) * CHUNK)))
                        .filter(_ -> index != damagedChunk),
                length,
                bytes -> Channels.newChannel(result).write(bytes));
    }

    private static ByteBuffer piece(long literalBytes, long offset, long copied) {
        return ByteBuffer.allocate(24 + Math.clamp(literalBytes, 0, 100))
                .putLong(literalBytes)
                .putLong(offset)
                .putLong(copied)
                .rewind();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 1_000})
    void piecesMayArriveInAnyParts(int partBytes) throws Exception {
        DeltaUpload upload = upload(base.length);
        for (ByteBuffer piece : List.of(piece(3, 5, base.length - 5), piece(0, 0, 0), piece(2, 0, 0))) {
            for (int at = 0; at < piece.limit(); at += partBytes) {
                upload.add(piece.slice(at, Math.min(partBytes, piece.limit() - at)));
            }
        }
        assertThat(result.toByteArray())
                .isEqualTo(ByteBuffer.allocate(base.length)
                        .put(3, base, 5, base.length - 5)
                        .array());
    }

    @ParameterizedTest
    @CsvSource({
        "-1, 0, 0",
        "0, -1, 1",
        "0, 0, -1",
        "0, 131172, 1",
        "0, 9223372036854775807, 1",
        "6, 0, 5",
        "9223372036854775807, 0, 5"
    })
    void aPieceOutsideTheBaseOrTheLengthIsRefused(long literalBytes, long offset, long copied) {
        assertThatThrownBy(() -> upload(10).add(piece(literalBytes, offset, copied)))
                .hasMessageContaining("lies outside");
        assertThat(result.size()).isZero();
    }

    @Test
    void aDamagedBaseIsNotCopied() {
        damagedChunk = 1;
        assertThatThrownBy(() -> upload(base.length).add(piece(0, 0, base.length)))
                .hasMessageContaining("Send the whole capsule");
    }

    @Test
    void smallCopiesCannotHaveTheBaseReadAgainAndAgain() {
        DeltaUpload upload = upload(100);
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 100; i++) {
                        upload.add(piece(0, (long) (i % 2) * CHUNK, 1));
                    }
                })
                .hasMessageContaining("Send the whole capsule");
    }
}
