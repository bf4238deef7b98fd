package org.nonos.mesh.capsule.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.TestModules;

class CapsulePackageTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "capsule.json|{\"as\": \"site\",}|broken in line 1",
                "capsule.json|{\"asks\": []}|repeated field asks",
                "capsule.json|{\"ask\": [\"network\"]}|clock and random",
                "capsule.json|{\"format\": 2}|only format 1",
                "capsule.json|{\"memoryMiB\": 257}|1 to 256",
                "capsule.json|{\"as\": \"web\", \"memoryMiB\": 65}|1 to 64",
                "capsule.json|{\"folder\": null}|for \"folder\", not null",
                "capsule.json|{\"folder\": {\"as\": \"site\"}}|for \"folder\", not {",
                "capsule.json|{} {\"as\": \"site\"}|after its JSON object",
                "capsule.json|{\"format\": 1.0, \"as\": \"Web\", \"memoryMiB\": 16.0}|no file main.wasm",
                "capsule.json|{\"memoryMiB\": 1.5}|1 to 256",
                "capsule.json|{}|no file main.wasm",
                "../index.html|x|path outside the archive",
                "site/index.html|x|at its top"
            })
    void whatIsWrongIsNamed(String name, String content, String said) throws IOException {
        byte[] zip = TestModules.zip(Map.of(name, content.getBytes(UTF_8)));
        assertThatThrownBy(() -> CapsulePackage.open(zip)).hasMessageContaining(said);
    }

    @Test
    void aNameTwiceAndABombAreRefused() throws IOException {
        byte[] two = TestModules.zip(Map.of("index.html", new byte[1], "indey.html", new byte[2]));
        byte[] twice = new String(two, StandardCharsets.ISO_8859_1)
                .replace("indey", "index")
                .getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> CapsulePackage.open(twice)).hasMessageContaining("twice");
        byte[] bomb = TestModules.zip(Map.of("index.html", new byte[SandboxMessage.MOST_CAPSULE_BYTES + 1]));
        assertThatThrownBy(() -> CapsulePackage.open(bomb)).hasMessageContaining("64 MiB");
    }
}
