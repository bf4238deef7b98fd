package org.nonos.mesh.state.patch;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchDecoderTest {

    private static final byte[] ALPHABET = "abcdefghijklmnopqrstuvwxyz".getBytes(US_ASCII);
    private static final RandomBytes BASE = RandomBytes.of(ALPHABET);

    /** This is the example of docs/spec/patch-format.md. */
    private static final String VECTOR = "011a15 060001021e010035 01000c 0100e0 03003c2d3e".replace(" ", "");

    private final ByteArrayOutputStream target = new ByteArrayOutputStream();

    @Test
    void theSpecifiedVectorYieldsItsTarget() throws IOException {
        assertThat(apply(BASE, VECTOR, 21)).isEmpty();
        assertThat(target.toString(US_ASCII)).isEqualTo("<qrstuvwxyz-abCdefgh>");
    }

    @Test
    void everyTruncationIsRefused() throws IOException {
        for (int digits = 0; digits < VECTOR.length(); digits += 2) {
            assertThat(apply(BASE, VECTOR.substring(0, digits), 21)).isPresent();
        }
    }

    /** The streams were made by zlib and liblzma. */
    @ParameterizedTest
    @CsvSource({"1, 2b482c49ce5028208b0400", "2, e0003b000d5d0038184aeec52d922236783c000000"})
    void aCompressedSectionMustHaveExactlyItsStatedLengths(int method, String stream) throws IOException {
        assertThat(applyLiterals(method, stream, 60)).isEmpty();
        assertThat(target.toString(US_ASCII)).isEqualTo("patch ".repeat(10));

        String damaged = "a compressed section is damaged";
        assertThat(applyLiterals(method, stream, 59)).contains(damaged);
        assertThat(applyLiterals(method, stream, 61)).contains(damaged);
        assertThat(applyLiterals(method, stream + "00", 60)).contains(damaged);
        assertThat(applyLiterals(method, stream.substring(0, stream.length() - 2), 60))
                .contains(damaged);
    }

    @ParameterizedTest
    @CsvSource({
        "021a08, unknown format version",
        "011908, base of another length",
        "011a09, target of another length",
        "011a08 80808080808000, too long",
        "011a08 ffffffffff7f, longer than their window",
        "011a08 0300000000 06, longer than their window",
        "011a08 030103, not shorter",
        "011a08 03030100, unknown compression method",
        "011a08 0300000001 000000, outside the base",
        "011a08 0300000026 000000, outside the base",
        "011a08 0300000100 000000, beyond its window",
        "011a08 000000 010041, too few literals",
        "011a08 0300000000 010007 0000, too few differences",
        "011a08 0300000000 010008 0000, unused bytes",
        "011a08 0300000000 00 010001 00, unused bytes",
        "011a08 0300000000 0000 010041, unused bytes",
        "011a08 0300000000 000000 00, after its last window"
    })
    void aMalformedPatchIsRefusedWithItsReason(String patch, String reason) throws IOException {
        assertThat(apply(BASE, patch, 8).orElseThrow()).contains(reason);
        assertThat(target.size()).isLessThanOrEqualTo(8);
    }

    @Test
    void aCopyReachesTheEndOfA64GibibyteBase() throws IOException {
        assertThat(apply(new Repeated(ALPHABET, 64L << 30), "01 808080808002 08 08000000f0ffffffff03 000000", 8))
                .isEmpty();
        assertThat(target.toString(US_ASCII)).isEqualTo("ghijklmn");
    }

    @Test
    void aFailingStreamIsNotBlamedOnThePatch() throws IOException {
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        InputStream patch = new SequenceInputStream(stream("011a08 080207"), closed);
        assertThatIOException().isThrownBy(() -> PatchDecoder.apply(BASE, patch, 8, target));
    }

    private Optional<String> applyLiterals(int method, String stream, int length) throws IOException {
        String patch = "0100%02x 000000 %02x%02x%02x%s".formatted(length, length, method, stream.length() / 2, stream);
        return apply(RandomBytes.EMPTY, patch, length);
    }

    private Optional<String> apply(RandomBytes base, String patch, long targetLength) throws IOException {
        return PatchDecoder.apply(base, stream(patch), targetLength, target);
    }

    private static InputStream stream(String hex) {
        return new ByteArrayInputStream(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}
