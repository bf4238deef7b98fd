package org.nonos.mesh.state.patch;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PatchEncoderTest {

    private static final long SEED = 64;
    private static final byte[] NONE = {};

    private final SplittableRandom random = new SplittableRandom(SEED);

    @Test
    @Tag("slow")
    void randomEditsSurviveTheRoundTrip() throws IOException {
        for (int round = 0; round < 1_000; round++) {
            int symbols = 1 << random.nextInt(9);
            byte[] base = noise(random.nextInt(1 << random.nextInt(16)), symbols);
            ByteArrayOutputStream edited = new ByteArrayOutputStream();
            for (int piece = random.nextInt(6); piece > 0; piece--) {
                int from = random.nextBoolean() ? 0 : random.nextInt(base.length + 1);
                edited.writeBytes(noise(random.nextInt(20), symbols));
                edited.write(base, from, Math.min(base.length - from, random.nextInt(2 * base.length + 1)));
            }
            byte[] target = edited.toByteArray();
            for (int at = 0; at < target.length; at += 1 + random.nextInt(1 + round % 100)) {
                target[at] ^= (byte) random.nextInt(2);
            }
            patchBytes(base, target);
        }
    }

    @Test
    void emptyContentNeedsOnlyTheHeader() throws IOException {
        assertThat(patchBytes(NONE, NONE)).isEqualTo(3);
    }

    @Test
    @Tag("slow")
    void anInsertionAndAMoveAcrossWindowsCostOnlyTheNewBytes() throws IOException {
        byte[] first = noise(PatchFormat.WINDOW_BYTES, 256);
        byte[] second = noise(1_000_001, 256);
        assertThat(patchBytes(join(first, second), join(second, noise(50_000, 256), first)))
                .isBetween(50_000, 50_100);
    }

    @Test
    @Tag("slow")
    void aShortBaseIsSearchedDenselyIfThatCanSaveAnAnswer() throws IOException {
        byte[] base = noise(5 << 20, 256);
        ByteArrayOutputStream target = new ByteArrayOutputStream();
        target.writeBytes(base);
        // A sparse index misses most of these pieces, which would then cost about 90 kB.
        for (int piece = 0; piece < 1_000; piece++) {
            target.write(base, random.nextInt(base.length - 100), 100);
        }
        assertThat(patchBytes(base, target.toByteArray())).isLessThan(20_000);
    }

    @Test
    void shiftedAddressesCostLessThanOneByteEach() throws IOException {
        byte[] base = noise(100_000, 256);
        byte[] target = base.clone();
        int changes = 0;
        for (int at = 0; at < target.length; at += 4 + random.nextInt(16), changes++) {
            target[at] += (byte) 32;
        }
        assertThat(patchBytes(base, target)).isLessThan(changes);
    }

    @Test
    void aPatchWithoutABaseFindsRepetitionsBeyondTheReachOfDeflate() throws IOException {
        byte[] file = noise(50_000, 16);
        assertThat(patchBytes(NONE, join(file, file, file))).isLessThan(30_000);
    }

    @Test
    void theLimitIsExact() throws IOException {
        byte[] text = "A patch is a capsule. ".repeat(50).getBytes(US_ASCII);
        int needed = patchBytes(NONE, text);
        for (int limit = 0; limit <= needed + 1; limit++) {
            ByteArrayOutputStream patch = new ByteArrayOutputStream();
            assertThat(PatchEncoder.encode(RandomBytes.EMPTY, RandomBytes.of(text), limit, patch, _ -> {}))
                    .isEqualTo(limit >= needed);
            assertThat(patch.size()).isLessThanOrEqualTo(limit);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100_000})
    void unrelatedNoiseIsGivenUpAfterAMebibyteOfSamples(int baseBytes) throws IOException {
        Repeated target = new Repeated(noise(1 << 20, 256), 64L << 30);
        RandomBytes base = RandomBytes.of(noise(baseBytes, 256));
        assertThat(PatchEncoder.encode(
                        base, target, target.length() / 10 * 9, OutputStream.nullOutputStream(), _ -> {}))
                .isFalse();
        assertThat(target.readBytes).isEqualTo(1 << 20);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {1, 3, 1_000})
    void aRepetitiveBaseIsReadOnlyAFewTimes(int periodBytes) throws IOException {
        Repeated base = new Repeated(noise(periodBytes, 256), 9 << 20);
        byte[] target = new byte[9 << 20];
        base.read(0, target, 1, target.length - 1);
        IntStream.range(0, 1_000).forEach(_ -> target[random.nextInt(target.length)]++);
        base.readBytes = 0;
        List<Long> progress = new ArrayList<>();
        assertThat(PatchEncoder.encode(
                        base, RandomBytes.of(target), 20_000, OutputStream.nullOutputStream(), progress::add))
                .isTrue();
        assertThat(base.readBytes).isLessThan(5 * base.length());
        assertThat(progress).isSorted().startsWith(0L).endsWith(9L << 20);
    }

    /** Checks that the patch yields the target, and returns its length. */
    private static int patchBytes(byte[] base, byte[] target) throws IOException {
        ByteArrayOutputStream patch = new ByteArrayOutputStream();
        assertThat(PatchEncoder.encode(
                        RandomBytes.of(base), RandomBytes.of(target), target.length + 32L, patch, _ -> {}))
                .isTrue();
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        assertThat(PatchDecoder.apply(
                        RandomBytes.of(base), new ByteArrayInputStream(patch.toByteArray()), target.length, result))
                .isEmpty();
        assertThat(Arrays.mismatch(result.toByteArray(), target))
                .as("first wrong byte with seed %d", SEED)
                .isEqualTo(-1);
        return patch.size();
    }

    private byte[] noise(int length, int symbols) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) random.nextInt(symbols);
        }
        return bytes;
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }
}
