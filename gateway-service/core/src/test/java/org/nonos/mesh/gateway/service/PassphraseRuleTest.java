package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class NamedFilesRuleTest {
    private static void check(Map<String, String> settings) {
        new NamedFilesRule().check(new Binder(new MapConfigurationPropertySource(settings)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"passphrase-file", "admin-token-file", "read-token-file"})
    void aMisspeltPathIsRefusedUntilItsFileExists(String name, @TempDir Path folder) throws IOException {
        Path file = folder.resolve("typo");
        Map<String, String> settings = Map.of("mesh.gateway." + name, file.toString());

        assertThatThrownBy(() -> check(settings)).hasMessageContainingAll(name, file.toString());

        Files.createFile(file);
        assertThatCode(() -> check(settings)).doesNotThrowAnyException();
    }

    @Test
    void anOptionalPassphraseMayBeMissing(@TempDir Path folder) {
        Map<String, String> settings = Map.of(
                "mesh.gateway.passphrase-file",
                folder.resolve("none").toString(),
                "mesh.gateway.passphrase-optional",
                "true");

        assertThatCode(() -> check(settings)).doesNotThrowAnyException();
    }
}
