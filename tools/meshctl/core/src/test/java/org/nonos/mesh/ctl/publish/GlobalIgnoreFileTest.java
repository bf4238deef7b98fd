package org.nonos.mesh.ctl.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.platform.process.Programs;

class GlobalIgnoreFileTest {
    private static final Path REPOSITORY = Path.of("/srv/app");

    @TempDir
    Path home;

    @Test
    void theUsualFileCountsWithoutGit() throws IOException {
        Files.writeString(home.resolve(".gitconfig"), "[user]\n\tname = a\n[core]\n\t# excludesFile = ~/.ignore\n");

        assertThat(withoutGit("").in(REPOSITORY)).isEqualTo(home.resolve(".config/git/ignore"));
        assertThat(withoutGit("/etc/a").in(REPOSITORY)).isEqualTo(Path.of("/etc/a/git/ignore"));
    }

    @ParameterizedTest
    @CsvSource({
        ".gitconfig, [core] excludesFile = ~/.ignore",
        ".config/git/config, [core] excludesfile=~/.ignore",
        "app/.git/config, [include] path = ../more",
        "system, [includeIf \"onbranch:main\"] path = more"
    })
    void settingsThatNameAnotherFileStopTheCommandWithoutGit(String name, String setting) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "# These are my settings.\n" + setting.replace("] ", "]\r\n\t"));

        assertThatThrownBy(() -> withoutGit("").in(home.resolve("app")))
                .hasMessageContainingAll(file.toString(), "install Git");
    }

    private GlobalIgnoreFile withoutGit(String configHome) {
        Programs missing = _ -> {
            throw new IOException("There is no such program.");
        };
        return new GlobalIgnoreFile(
                missing,
                Map.of(
                        "HOME",
                        home.toString(),
                        "XDG_CONFIG_HOME",
                        configHome,
                        "GIT_CONFIG_SYSTEM",
                        home.resolve("system").toString()));
    }

    @Test
    void theUsersSettingsCountInAWorkTreeWithoutItsRepository() {
        Programs git = command -> command.contains(REPOSITORY.toString())
                ? new Programs.Result(128, "fatal: not a git repository: elsewhere")
                : new Programs.Result(0, "warning: something\n/home/a/ignore");

        assertThat(new GlobalIgnoreFile(git, Map.of()).in(REPOSITORY)).isEqualTo(Path.of("/home/a/ignore"));
    }

    @Test
    void settingsThatGitCannotReadStopTheCommand() {
        Programs git = _ -> new Programs.Result(128, "fatal: bad config line 3");

        assertThatThrownBy(() -> new GlobalIgnoreFile(git, Map.of()).in(REPOSITORY))
                .hasMessageContainingAll("bad config line 3", "--include-secrets");
    }
}
