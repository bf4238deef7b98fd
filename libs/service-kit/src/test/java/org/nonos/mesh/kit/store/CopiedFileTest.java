package org.nonos.mesh.kit.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopiedFileTest {

    @TempDir
    Path folder;

    private CopiedFile written(String text) {
        CopiedFile stored = new CopiedFile(folder.resolve("list"));
        stored.write(text.getBytes(UTF_8));
        return stored;
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "pay 900"})
    void aDamagedFileIsRestored(String damaged) throws IOException {
        CopiedFile stored = written("pay 100");
        Files.writeString(stored.file(), damaged);

        assertThat(stored.read().orElseThrow()).asString(UTF_8).isEqualTo("pay 100");
        assertThat(stored.file()).hasContent("pay 100");
    }

    @Test
    void aDamagedCopyIsNotUsedButRenewed() throws IOException {
        CopiedFile stored = written("pay 100");
        FileDamage.flipBit(stored.copy(), 4, 3);
        assertThat(stored.read().orElseThrow()).asString(UTF_8).isEqualTo("pay 100");

        Files.writeString(stored.file(), "");
        assertThat(stored.read().orElseThrow()).asString(UTF_8).isEqualTo("pay 100");
    }

    @Test
    void theOperatorsEditAndDeletionCount() throws IOException {
        CopiedFile stored = written("first");
        Files.writeString(stored.file(), "edited");
        assertThat(stored.read(_ -> true).orElseThrow()).asString(UTF_8).isEqualTo("edited");
        assertThat(stored.read().orElseThrow()).asString(UTF_8).isEqualTo("edited");

        Files.delete(stored.file());
        assertThat(stored.read()).isEmpty();
    }
}
