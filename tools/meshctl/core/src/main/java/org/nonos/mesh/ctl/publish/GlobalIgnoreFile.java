package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.process.Programs;

/** Finds the file with the patterns that a user's Git ignores in every repository, where {@link GitRepository} cannot be asked. */
record GlobalIgnoreFile(Programs programs, Map<String, String> environment) {
    static final GlobalIgnoreFile OF_USER = new GlobalIgnoreFile(Programs::execute, System.getenv());

    private static final Pattern NAMES_A_FILE = Pattern.compile("(?im)^[^#;\\n]*(excludesfile\\s*=|\\[include)");

    /** Asks Git, because its settings can include other files under conditions. Without Git, only the usual file can be found. */
    Path in(Path repository) {
        try {
            // Git does not start in a work tree that was copied without its repository, but the user's settings still
            // count.
            Programs.Result answer = ask(Objects.requireNonNull(repository.getRoot()));
            if (answer.status() != 0) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        "Git cannot say which files it ignores, so secret files could be sent; repair Git, or give"
                                + " --include-secrets. Git said: " + answer.output());
            }
            // Any warnings come before the value.
            return repository.resolve(
                    answer.output().lines().reduce((_, last) -> last).orElse(""));
        } catch (IOException notInstalled) {
            if (Files.isRegularFile(repository.resolve(".git"))) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        repository + " is a worktree or a submodule, but Git cannot be started, so secret files could"
                                + " be sent; install Git, or give --include-secrets");
            }
            settingsFiles(repository).forEach(GlobalIgnoreFile::requireNoOtherFile);
            return usualFile();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the search for Git's global patterns was interrupted", e);
        }
    }

    private Programs.Result ask(Path folder) throws IOException, InterruptedException {
        return programs.run(List.of(
                "git",
                "-C",
                folder.toString(),
                "config",
                "--path",
                "--default",
                usualFile().toString(),
                "core.excludesFile"));
    }

    private List<Path> settingsFiles(Path repository) {
        return List.of(
                Path.of(variable("GIT_CONFIG_SYSTEM").orElse("/etc/gitconfig")),
                usualFile().resolveSibling("config"),
                variable("GIT_CONFIG_GLOBAL").map(Path::of).orElse(home().resolve(".gitconfig")),
                repository.resolve(".git/config"));
    }

    private static void requireNoOtherFile(Path settings) {
        try {
            if (Files.isRegularFile(settings)
                    && NAMES_A_FILE
                            .matcher(Files.readString(settings, StandardCharsets.ISO_8859_1))
                            .find()) {
                throw new CtlFailure(
                        ExitCode.FAILED,
                        settings + " sets core.excludesFile or includes other settings, but Git cannot be started, so"
                                + " secret files could be sent; install Git, or give --include-secrets");
            }
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.FAILED, "Git's settings in " + settings + " cannot be read: " + e.getMessage());
        }
    }

    private Path usualFile() {
        return variable("XDG_CONFIG_HOME")
                .map(Path::of)
                .orElse(home().resolve(".config"))
                .resolve("git/ignore");
    }

    private Path home() {
        return Path.of(variable("HOME").orElse(System.getProperty("user.home")));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(it -> !it.isEmpty());
    }
}
