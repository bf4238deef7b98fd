package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class PassphraseRuleTest {
    private static void check(Map<String, String> settings) {
        new PassphraseRule().check(new Binder(new MapConfigurationPropertySource(settings)));
    }

    @Test
    void aPathIsRefusedUntilItsFileHoldsAPassphrase(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("typo");
        Map<String, String> settings = Map.of("mesh.gateway.passphrase-file", file.toString());

        assertThatThrownBy(() -> check(settings)).hasMessageContainingAll("passphrase-file", file.toString());

        Files.createFile(file);
        assertThatThrownBy(() -> check(settings)).hasMessageContaining("is empty");

        Files.writeString(file, "secret");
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
