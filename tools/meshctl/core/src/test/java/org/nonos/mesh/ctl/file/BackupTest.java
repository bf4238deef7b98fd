package org.nonos.mesh.ctl.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupTest {

    @TempDir
    Path data;

    @TempDir
    Path outside;

    @BeforeEach
    void fillDataFolder() throws IOException {
        for (String name : List.of(
                "identity.key", "services.json", "bans", "admin-url", "runner/a.jar", "keys/blog", "cache/page")) {
            Path file = data.resolve("gateway").resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, name);
        }
    }

    @Test
    void aFolderWithoutRulesIsTreatedAsItsReleaseDid() throws IOException {
        assertThat(restored(true)).containsExactly("identity.key", "services.json");
        assertThat(restored(false)).containsExactly("bans", "cache/page", "identity.key", "keys/blog", "services.json");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"identity keys\nskip cache\n", "\uFEFFidentity keys \r\n\r\nencrypt bans\r\nskip \r\nskip cache"
            })
    void theRulesThatFeaturesRegisteredAreFollowed(String rules) throws IOException {
        Files.writeString(data.resolve("gateway/backup-rules"), rules);

        assertThat(restored(true)).containsExactly("identity.key", "keys/blog", "services.json");
        assertThat(restored(false))
                .containsExactly("backup-rules", "bans", "identity.key", "keys/blog", "services.json");
    }

    @Test
    void anIdentityExportHoldsADatabaseThatIsRegisteredAndNoOther() throws IOException {
        Files.createFile(data.resolve("gateway/names.db"));
        Files.createFile(data.resolve("gateway/other.db"));
        Files.writeString(data.resolve("gateway/backup-rules"), "identity names.db\n");

        assertThat(restored(true)).containsExactly("identity.key", "names.db", "services.json");
    }

    @Test
    void rulesThatWereEmptiedAreNotTakenForNone() throws IOException {
        Files.createFile(data.resolve("gateway/backup-rules"));

        assertThatThrownBy(() -> restored(true)).hasMessageContaining("backup-rules is damaged");
    }

    /** The gateway's files after a backup and a restore. */
    private List<String> restored(boolean identityOnly) throws IOException {
        Path file = outside.resolve("node.zip");
        Path copy = Files.createTempDirectory(outside, "copy");
        Backup.write(data, file, identityOnly, _ -> {});
        Backup.restore(file, copy, _ -> {});
        try (Stream<Path> all = Files.walk(copy)) {
            return all.filter(Files::isRegularFile)
                    .map(path -> copy.resolve("gateway").relativize(path).toString())
                    .sorted()
                    .toList();
        }
    }
}
