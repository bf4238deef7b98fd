package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.kit.health.OperatorError;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.FileSystemResource;

/** The file's own form: encodings, backslashes, lines that go on. What a value means is SettingValueTest's. */
class SettingsFileTest {

    @TempDir
    Path folder;

    private Map<String, String> read(byte[] saved) throws IOException {
        Path file = Files.write(folder.resolve("mesh.properties"), saved);
        Map<String, String> values = new HashMap<>();
        for (PropertySource<?> part : new SettingsFile().load("test", new FileSystemResource(file))) {
            EnumerablePropertySource<?> source = (EnumerablePropertySource<?>) part;
            for (String name : source.getPropertyNames()) {
                values.put(name, String.valueOf(source.getProperty(name)));
            }
        }
        return values;
    }

    private Map<String, String> read(String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void umlautsAreReadInTheEncodingThatTheMarkNames(Charset encoding) throws IOException {
        assertThat(read("\ufeffmesh.realm=küche\r\n".getBytes(encoding)))
                .containsExactly(Map.entry("mesh.realm", "küche"));
    }

    @Test
    void bytesOfAWindowsCodePageAreRefusedByNameAndPlace() {
        assertThatThrownBy(() ->
                        read("mesh.cycle-seconds=60\nmesh.realm=€-club".getBytes(Charset.forName("windows-1252"))))
                .isInstanceOf(OperatorError.class)
                .hasMessage(folder.resolve("mesh.properties")
                        + " is not UTF-8 (line 2), and may be in a Windows code page: save it as UTF-8");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "C:\\Users\\anna\\pass.txt, C:\\Users\\anna\\pass.txt",
                "C:\\\\Users\\\\anna\\\\pass.txt, C:\\Users\\anna\\pass.txt",
                "D:\\temp\\new\\u2\\x, D:\\temp\\new\\u2\\x",
                "\\\\server\\share\\pass, \\\\server\\share\\pass",
                "k\\u00fcche, küche",
                "a\\=b\\:c, a=b:c",
                "C:\\mesh\\, C:\\mesh\\",
            })
    void aBackslashEscapesOnlyWhereItCanBeMeantSo(String written, String meant) throws IOException {
        assertThat(read("mesh.data-dir=" + written + "\nmesh.realm=home\n"))
                .containsEntry("mesh.data-dir", meant)
                .containsEntry("mesh.realm", "home");
    }

    @Test
    void aLineGoesOnAfterABackslash() throws IOException {
        assertThat(read("""
                mesh.list = 192.0.2.7:40511,\\
                192.0.2.8:40511, \\
                    192.0.2.9:40511
                mesh.realm: home
                """))
                .isEqualTo(
                        Map.of("mesh.list", "192.0.2.7:40511,192.0.2.8:40511, 192.0.2.9:40511", "mesh.realm", "home"));
    }

    @Test
    void settingsOfTheFrameworkAreReadAsItDoes() throws IOException {
        assertThat(read("logging.pattern.console=%m\\n\\\n  more\\t\u00fc\n#---\nspring.application.name=\\ü"))
                .isEqualTo(Map.of("logging.pattern.console", "%m\nmore\tü", "spring.application.name", "ü"));
    }

    /** Whatever java.util.Properties writes means what it meant to release 0.1.0. */
    @Test
    @Tag("slow")
    void writtenByJavaEveryValueComesBack() throws IOException {
        long seed = 20261219;
        Random random = new Random(seed);
        for (int run = 0; run < 300; run++) {
            String value = random.ints(1 + random.nextInt(12), 0, 18)
                    .mapToObj(i -> "abC:=#!\\ /\"'ü漢,.$-".substring(i, i + 1))
                    .collect(Collectors.joining())
                    .strip();
            if (value.isEmpty()) {
                continue;
            }
            var written = new java.io.ByteArrayOutputStream();
            Properties properties = new Properties();
            properties.setProperty("mesh.realm", value);
            properties.setProperty("other.name", value);
            properties.store(written, null);
            Properties before = new Properties();
            before.load(new ByteArrayInputStream(written.toByteArray()));
            assertThat(read(written.toByteArray()))
                    .as("seed %d, run %d: %s", seed, run, written)
                    .isEqualTo(before);
        }
    }

    @Test
    @Tag("slow")
    void noTextMakesItThrowAnythingButASentence() throws IOException {
        long seed = 7;
        Random random = new Random(seed);
        List<String> pieces =
                List.of("mesh.", "realm", "=", ":", "\\", "\\u12", "\n", "\r\n", " ", "\t", "#", "\"", "ü", "[0]", "x");
        for (int run = 0; run < 2_000; run++) {
            String text = random.ints(random.nextInt(14), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            boolean malformed = false;
            try {
                read(text);
            } catch (IllegalStateException e) {
                malformed = true;
            }
            assertThat(malformed && !text.contains("\\u12"))
                    .as("seed %d, run %d: %s", seed, run, text)
                    .isFalse();
        }
    }
}
