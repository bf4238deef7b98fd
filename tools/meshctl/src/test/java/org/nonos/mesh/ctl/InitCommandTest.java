package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** mesh init prepares a folder that only its owner may read, and never writes over one. */
class InitCommandTest {

    @TempDir
    Path home;

    @Test
    void aFreshFolderIsPrivateAndNamesTheRealm() throws IOException {
        Path data = home.resolve("node");

        assertThat(Ran.of("init", "--data", data.toString(), "--realm", "home-lan"))
                .isEqualTo(new Ran(0, "prepared " + data + "; next: mesh up --data " + data + "\n", ""));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
                .isEqualTo("rwx------");
        Path settings = data.resolve("mesh.properties");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(settings)))
                .isEqualTo("rw-------");
        assertThat(settings).content().contains("mesh.realm=home-lan\n");
    }

    @Test
    void aPreparedFolderIsLeftAlone() throws IOException {
        Path data = home.resolve("node");
        Ran.of("init", "--data", data.toString());
        String before = Files.readString(data.resolve("mesh.properties"));

        Ran again = Ran.of("init", "--data", data.toString(), "--realm", "other");

        assertThat(again.status()).isEqualTo(78);
        assertThat(again.err()).contains("already exists");
        assertThat(data.resolve("mesh.properties")).hasContent(before);
    }

    @Test
    void aPassphraseIsNotAskedForWithoutATerminal() {
        Ran ran = Ran.of(
                "init", "--ask-passphrase", "--data", home.resolve("node").toString());

        assertThat(ran.status()).isEqualTo(78);
        assertThat(ran.err()).isEqualTo("error: --ask-passphrase needs a terminal to ask on\n");
    }

    @ParameterizedTest
    @CsvSource({
        "küche, küche",
        "“home”, home",
        "\"“home”\", \"“home”\"",
        "' \"küche\" ', küche",
        "club #1, \"club #1\"",
        "a\\b, a\\\\b"
    })
    void theRealmStandsInTheFileSoThatTheNodeReadsItAgain(String typed, String written) {
        Path data = home.resolve("Büro 1");

        Ran ran = Ran.of("init", "--data", data.toString(), "--realm", typed);

        assertThat(ran).isEqualTo(new Ran(0, "prepared " + data + "; next: mesh up --data '" + data + "'\n", ""));
        assertThat(data.resolve("mesh.properties")).content().contains("\nmesh.realm=" + written + "\n");
    }

    @Test
    void aFolderThatCannotBeIsToldInASentence() throws IOException {
        Path file = Files.createFile(home.resolve("a-file"));

        assertThat(Ran.of("init", "--data", file.resolve("node").toString()))
                .isEqualTo(new Ran(
                        78,
                        "",
                        "error: cannot create the data folder " + file.resolve("node") + ": " + file
                                + " is a file; name another with --data\n"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFolderThatTheSystemRefusesIsNamedOnce() {
        Ran ran = Ran.of("init", "--data", "/proc/foo");

        assertThat(ran.status()).isEqualTo(78);
        assertThat(ran.err())
                .startsWith("error: cannot create the data folder /proc/foo: ")
                .endsWith(" in /proc; name another with --data\n")
                .containsOnlyOnce("/proc/foo");
    }

    @Test
    void whoHasNoHomeFolderNamesADataFolder() {
        assertThat(Ran.of("init", "--data", "?/.nonos-mesh"))
                .isEqualTo(new Ran(78, "", "error: this user has no home folder; name a data folder with --data\n"));
    }

    @Test
    void aNewRealmKeyIsPrivateAndServesASecondFolder() throws IOException {
        Path key = home.resolve("first/realm-key");
        Ran made = Ran.of(
                "init", "--new-realm-key", "--data", home.resolve("first").toString());
        Ran.of(
                "init",
                "--realm-key-file",
                key.toString(),
                "--data",
                home.resolve("second").toString());

        assertThat(made.out())
                .contains(key.toString())
                .doesNotContain(Files.readString(key).strip());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
                .isEqualTo("rw-------");
        for (String node : List.of("first", "second")) {
            assertThat(home.resolve(node + "/mesh.properties"))
                    .content()
                    .contains("\nmesh.realm-key-file=" + key + "\n");
        }
    }

    @Test
    void aWeakRealmKeyPreparesNothing() throws IOException {
        Path key = Files.writeString(home.resolve("key"), "1".repeat(64));
        Ran ran = Ran.of(
                "init",
                "--realm-key-file",
                key.toString(),
                "--data",
                home.resolve("node").toString());
        assertThat(ran.status()).isEqualTo(78);
        assertThat(home.resolve("node")).doesNotExist();
    }
}
