package org.nonos.mesh.ctl.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.rollout.Release;

/**
 * Remembers the release that was rolled back because its hook failed. Every new attempt would interrupt the service, so the release
 * stays out, also across runs, until the label has moved on, the hook has changed, or the operator gives {@code --retry}.
 */
final class RolledBack {
    private final Path file;
    private final String hook;
    /** This holds the capsule's id, the hook's fingerprint and the cause, or nothing. */
    private List<String> lines;

    RolledBack(FollowedFolder folder, FolderTerms.Hooks hooks) throws IOException {
        this.file = folder.stateFile("rolled-back");
        this.hook = hooks.startFingerprint().orElse("none");
        this.lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        if (hooks.retry()
                || lines.size() != 3
                || (hooks.startFingerprint().isPresent() && !lines.get(1).equals(hook))) {
            forgetUnlessAmong(Stream.empty());
        }
    }

    /** Returns how the hook failed, if this release was rolled back. */
    Optional<String> causeOf(Release release) {
        return !lines.isEmpty() && lines.getFirst().equals(release.capsule().hex())
                ? Optional.of(lines.getLast())
                : Optional.empty();
    }

    void remember(Release release, String cause) {
        lines = List.of(release.capsule().hex(), hook, cause);
        try {
            DurableFiles.replace(file, String.join("\n", lines).getBytes(UTF_8));
        } catch (IOException _) {
            // On a full disk only this run remembers the release, and the next run tries it once more.
        }
    }

    void forgetUnlessAmong(Stream<Release> releases) throws IOException {
        if (!lines.isEmpty() && releases.allMatch(it -> causeOf(it).isEmpty())) {
            lines = List.of();
            Files.deleteIfExists(file);
        }
    }
}
