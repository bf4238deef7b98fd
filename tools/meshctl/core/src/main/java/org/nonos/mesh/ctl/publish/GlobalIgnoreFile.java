package org.nonos.mesh.ctl.publish;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.platform.process.Programs;

/** Finds the file with the patterns that a user's Git ignores in every repository. */
final class GlobalIgnoreFile {

    private GlobalIgnoreFile() {}

    /** Asks Git, because its settings can include other files under conditions. The result is empty if Git is not installed. */
    static Optional<Path> of(Path repository) {
        String usual = Optional.ofNullable(System.getenv("XDG_CONFIG_HOME"))
                        .filter(it -> !it.isEmpty())
                        .orElse("~/.config")
                + "/git/ignore";
        try {
            Programs.Result answer = Programs.execute(List.of(
                    "git", "-C", repository.toString(), "config", "--path", "--default", usual, "core.excludesFile"));
            // Any warnings come before the value.
            return answer.output()
                    .lines()
                    .reduce((_, last) -> last)
                    .filter(_ -> answer.status() == 0)
                    .map(repository::resolve);
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the search for Git's global patterns was interrupted", e);
        }
    }
}
