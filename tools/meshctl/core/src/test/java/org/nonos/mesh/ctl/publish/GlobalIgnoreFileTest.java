package org.nonos.mesh.ctl.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.platform.process.Programs;

class GlobalIgnoreFileTest {
    private static final Path REPOSITORY = Path.of("/srv/app");

    @Test
    void theUsualFileCountsWithoutGit() {
        Programs missing = _ -> {
            throw new IOException("There is no such program.");
        };

        assertThat(new GlobalIgnoreFile(missing, Map.of("HOME", "/home/a", "XDG_CONFIG_HOME", "")).in(REPOSITORY))
                .isEqualTo(Path.of("/home/a/.config/git/ignore"));
        assertThat(new GlobalIgnoreFile(missing, Map.of("HOME", "/home/a", "XDG_CONFIG_HOME", "/etc/a")).in(REPOSITORY))
                .isEqualTo(Path.of("/etc/a/git/ignore"));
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
