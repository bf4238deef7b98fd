package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.platform.process.Programs;

/** Finds the file with the patterns that a user's Git ignores in every repository. */
record GlobalIgnoreFile(Programs programs, Map<String, String> environment) {
    static final GlobalIgnoreFile OF_USER = new GlobalIgnoreFile(Programs::execute, System.getenv());

    /** Asks Git, because its settings can include other files under conditions. Without Git, the result is the usual file. */
    Path in(Path repository) {
        try {
            Programs.Result answer = ask(repository);
            if (answer.status() != 0) {
                // Git does not start in a copied work tree whose repository is elsewhere, but the user's settings still
                // count.
                answer = ask(Objects.requireNonNull(repository.getRoot()));
            }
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

    private Path usualFile() {
        return variable("XDG_CONFIG_HOME")
                .map(Path::of)
                .orElseGet(() -> Path.of(variable("HOME").orElse(System.getProperty("user.home")), ".config"))
                .resolve("git/ignore");
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(it -> !it.isEmpty());
    }
}
