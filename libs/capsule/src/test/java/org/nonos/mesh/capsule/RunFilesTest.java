package org.nonos.mesh.capsule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunFilesTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "/", "/a", "../a", "a/..", "a/./b", "a//b", "a\\b", "a\nb", "file/", "file/below"})
    void aPathThatCouldNotBeSavedSafelyIsRefused(String path) {
        assertThat(RunFiles.of(Map.of("file", new byte[1], "file.txt", new byte[1], path, new byte[0]))
                        .asOptional())
                .isEmpty();
    }

    @Test
    void thereIsOneEncoding() {
        String folder = "0002612f" + "00000000";
        String file = "000162" + "0000000107";
        RunFiles files = RunFiles.of(Map.of("b", new byte[] {7}, "a/", new byte[0]))
                .asOptional()
                .orElseThrow();

        assertThat(HexFormat.of().formatHex(files.encode())).isEqualTo("0002" + folder + file);
        assertThat(List.of(folder + file, file + folder, file + file))
                .map(entries -> RunFiles.decode(HexFormat.of().parseHex("0002" + entries))
                        .asOptional()
                        .isPresent())
                .containsExactly(true, false, false);
    }
}
