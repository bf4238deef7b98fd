package org.nonos.mesh.ctl.backup;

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
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.protocol.backup.BackupRules;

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

    @ParameterizedTest
    @ValueSource(strings = {"gateway/admin-token", "gateway/read-token"})
    void aRestoreBringsBackNoToken(String name) throws IOException {
        String leaked = "ab".repeat(32);
        Files.writeString(data.resolve(name), leaked);
        Path copy = Files.createDirectory(outside.resolve("copy"));
        Backup.write(data, outside.resolve("node.zip"), false, _ -> {});

        Backup.restore(outside.resolve("node.zip"), copy, _ -> {});

        assertThat(copy.resolve(name)).content().hasSize(64).isNotEqualTo(leaked);
    }

    @Test
    void rulesThatWereEmptiedAreNotTakenForNone() throws IOException {
        Files.createFile(data.resolve("gateway/backup-rules"));

        assertThatThrownBy(() -> restored(true)).hasMessageContaining("backup-rules is damaged");
    }

    @Test
    void aBackupFollowsNoLinkOfAReleaseAndTakesOnlyWhatTheNodeUses() throws IOException {
        Files.writeString(outside.resolve("secret"), "secret");
        for (Path parent : List.of(data.resolve("site"), data.resolve("gateway"))) {
            Path release = Files.createDirectories(parent.resolve("current.releases/1-a"));
            Files.createSymbolicLink(release.resolve("data"), outside);
            Files.createSymbolicLink(release.resolve("en"), Path.of("."));
            Files.createSymbolicLink(parent.resolve("current"), release);
        }
        Files.writeString(Files.createDirectory(data.resolve("secrets")).resolve("pass"), "pass");
        Files.writeString(data.resolve("secrets/notes"), "notes");
        Files.writeString(
                data.resolve("mesh.properties"), "mesh.gateway.passphrase-file=" + data.resolve("secrets/pass"));

        assertThat(restored(false))
                .containsExactly(
                        "../mesh.properties",
                        "../secrets/pass",
                        "bans",
                        "cache/page",
                        "identity.key",
                        "keys/blog",
                        "services.json");
    }

    @Test
    void aKeptFollowOfALabelWaitsForItsConfirmation() throws IOException {
        Job job = new Job("follow", "/srv/app", List.of("follow", "-"), "stable.shop");
        new JobFolder(data).save(job);
        Path copy = Files.createDirectory(outside.resolve("copy"));
        Backup.write(data, outside.resolve("node.zip"), false, _ -> {});
        Backup.restore(outside.resolve("node.zip"), copy, _ -> {});
        JobFolder jobs = new JobFolder(copy);

        assertThat(jobs.read(job.id()).orElseThrow().ended()).contains("mesh capsule confirm folder-" + job.id());
        jobs.confirm(job.id());
        assertThat(jobs.readActive(job.id())).contains(job);
    }

    /** The gateway's files after a backup and a restore. */
    private List<String> restored(boolean identityOnly) throws IOException {
        Path file = outside.resolve("node.zip");
        Path copy = Files.createTempDirectory(outside, "copy");
        Backup.write(data, file, identityOnly, _ -> {});
        Backup.restore(file, copy, _ -> {});
        try (Stream<Path> all = Files.walk(copy)) {
            return all.filter(it -> Files.isRegularFile(it) && !it.endsWith(BackupRules.RESTORED))
                    .map(path -> copy.resolve("gateway").relativize(path).toString())
                    .sorted()
                    .toList();
        }
    }
}
