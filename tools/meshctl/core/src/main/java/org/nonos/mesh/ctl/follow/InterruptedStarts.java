package org.nonos.mesh.ctl.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.nonos.mesh.install.FollowedFolder;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.rollout.Release;

/**
 * Counts the runs of {@code --exec} whose end the follow has not seen. A release that kills its follower or reboots the server would
 * otherwise be started again and again, and keep its own repair out. The file has one line for each such run.
 */
final class InterruptedStarts {
    private static final int MAX_STARTS = 2;
    private static final String FAILED = "failed ";

    private final Path file;
    private final String hook;

    InterruptedStarts(FollowedFolder folder, FolderTerms.Hooks hooks) throws IOException {
        this.file = folder.stateFile("interrupted-starts");
        this.hook = hooks.startFingerprint().orElse("");
        if (hooks.retry()) {
            clear();
        }
    }

    /** Returns whether the present hook must not start this release again. */
    boolean areUsedUp(Release release) throws IOException {
        return count(release) >= MAX_STARTS;
    }

    /** Records a start durably, before the hook runs. */
    void begin(Release release) throws IOException {
        write((lineOf(release) + "\n").repeat(count(release) + 1));
    }

    /** Replaces the count with the fact that the hook has failed for a release which stays installed. */
    void fail(Release release) {
        write(FAILED + lineOf(release));
    }

    boolean hasFailed(Release release) throws IOException {
        return read().equals(FAILED + lineOf(release));
    }

    private void write(String text) {
        try {
            DurableFiles.replace(file, text.getBytes(UTF_8));
        } catch (IOException _) {
            // A full disk must not keep a service from being started.
        }
    }

    private String read() throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8) : "";
    }

    void clear() throws IOException {
        Files.deleteIfExists(file);
    }

    private int count(Release release) throws IOException {
        return (int) read().lines().filter(lineOf(release)::equals).count();
    }

    private String lineOf(Release release) {
        return release.capsule().hex() + " " + hook;
    }
}
