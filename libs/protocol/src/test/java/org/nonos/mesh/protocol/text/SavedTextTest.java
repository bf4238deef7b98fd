package org.nonos.mesh.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.wire.Decoded;

class SavedTextTest {

    @ParameterizedTest
    @CsvSource({
        "UTF-8, ''",
        "UTF-8, efbbbf",
        "UTF-16LE, fffe",
        "UTF-16BE, feff",
    })
    void everyTextReadsTheSameInEveryMarkedEncoding(Charset charset, String mark) {
        long seed = 20261219;
        Random random = new Random(seed);
        for (int run = 0; run < 500; run++) {
            String text = text(random);
            ByteArrayOutputStream saved = new ByteArrayOutputStream();
            saved.writeBytes(HexFormat.of().parseHex(mark));
            saved.writeBytes(text.getBytes(charset));
            assertThat(SavedText.decode(saved.toByteArray()))
                    .as("seed %d, run %d", seed, run)
                    .isEqualTo(Decoded.ok(text));
        }
    }

    private static String text(Random random) {
        int[] alphabet = "abc XYZ=.:/\"\\\r\n\täöüßéжщ漢字€😀".codePoints().toArray();
        return random.ints(random.nextInt(60), 0, alphabet.length)
                .collect(
                        StringBuilder::new,
                        (text, place) -> text.appendCodePoint(alphabet[place]),
                        StringBuilder::append)
                .toString();
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE, mesh.realm=home", "UTF-16BE, mesh.realm=home", "UTF-16LE, mesh.realm=küche"})
    void utf16WithoutAMarkIsRefusedByName(Charset charset, String text) {
        assertThat(SavedText.decode(text.getBytes(charset)))
                .isEqualTo(Decoded.refused(
                        "not-text",
                        "contains control characters (line 1), so it is not text, or is UTF-32, or UTF-16 without a byte-order mark:"
                                + " save it as UTF-8"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM"})
    void onlyTheReaderOfPublishedFilesKnowsTheOldEncodings(Charset charset) {
        byte[] saved = "{\"run\": \"küche\"}".getBytes(charset);
        assertThat(SavedText.decode(saved).isOk()).isFalse();
        assertThat(OldEncodings.decode(saved)).isEqualTo(Decoded.ok("{\"run\": \"küche\"}"));
    }

    @ParameterizedTest
    @CsvSource({"windows-1252, Schöner langer Satz", "windows-1251, пароль", "windows-1251, секрет"})
    void aCodePageIsRefusedAndNotGuessed(Charset codePage, String text) {
        assertThat(SavedText.decode(("first\n" + text).getBytes(codePage)))
                .isEqualTo(Decoded.refused(
                        "not-utf-8", "is not UTF-8 (line 2), and may be in a Windows code page: save it as UTF-8"));
    }

    @Test
    void utf16WithoutAMarkThatWouldReadAsControlCharactersIsRefused() {
        assertThat(SavedText.decode("пароль".getBytes(StandardCharsets.UTF_16LE))
                        .refusalCode())
                .isEqualTo("not-text");
    }

    @Test
    void noBytesMakeItThrow() {
        long seed = 7;
        Random random = new Random(seed);
        for (int run = 0; run < 5_000; run++) {
            byte[] noise = new byte[random.nextInt(24)];
            random.nextBytes(noise);
            Decoded<String> read = SavedText.decode(noise);
            assertThat(read.asOptional().orElse(""))
                    .as("seed %d, run %d", seed, run)
                    .doesNotContain("\ufffd");
        }
    }
}
