package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.platform.process.Processes;
import org.nonos.mesh.zone.selection.GitIgnores;

/** Asks Git itself what it ignores in one work tree. One {@code git check-ignore} runs until this object is closed, and one thread uses it. */
final class GitRepository implements GitIgnores.Repository, AutoCloseable {
    private static final int MAX_MESSAGE_BYTES = 1_024;

    /** A hook of another repository may have set these variables. */
    private static final Pattern FOREIGN_VARIABLE =
            Pattern.compile("GIT_(DIR|WORK_TREE|INDEX_FILE|COMMON_DIR|PREFIX|\\w+_PATHSPECS|TRACE\\w*)");

    private final Path top;
    private final NavigableSet<String> tracked;
    private final Process checker;

    private GitRepository(Path top, NavigableSet<String> tracked) throws IOException {
        this.top = top;
        this.tracked = tracked;
        this.checker = start(top, "check-ignore", "--stdin", "-z", "--verbose", "--non-matching", "--no-index");
    }

    /**
     * Returns nothing if Git is not installed, or if the work tree was copied without its repository.
     *
     * @throws CtlFailure if Git refuses the repository, as it does with one that belongs to another user
     */
    static Optional<GitRepository> open(Path top) {
        Process lister;
        try {
            lister = start(top, "ls-files", "-z");
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
        try (InputStream names = lister.getInputStream()) {
            String listed = new String(names.readAllBytes(), UTF_8);
            String complaint = complaintOf(lister);
            if (lister.onExit().join().exitValue() == 0) {
                return Optional.of(new GitRepository(
                        top, new TreeSet<>(List.of(composed(listed).split("\0")))));
            }
            if (complaint.contains("not a git repository")) {
                return Optional.empty();
            }
            throw failure(top, complaint);
        } catch (IOException e) {
            throw failure(top, String.valueOf(e.getMessage()));
        }
    }

    private static Process start(Path top, String... arguments) throws IOException {
        // Reading the index would otherwise start a program that the repository's settings name.
        List<String> command = new ArrayList<>(List.of("git", "-c", "core.fsmonitor="));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(top.toFile());
        builder.environment().keySet().removeIf(FOREIGN_VARIABLE.asMatchPredicate());
        builder.environment()
                .putAll(Map.of(
                        "LC_ALL", "C", "GIT_FLUSH", "1", "GIT_CEILING_DIRECTORIES", String.valueOf(top.getParent())));
        return builder.start();
    }

    private static String complaintOf(Process git) throws IOException {
        try (InputStream errors = git.getErrorStream()) {
            return new String(errors.readNBytes(MAX_MESSAGE_BYTES), UTF_8);
        }
    }

    private static CtlFailure failure(Path top, String complaint) {
        return new CtlFailure(
                ExitCode.FAILED,
                PeerText.plain("Git cannot say which files it ignores in " + top
                        + ", so secret files could be sent; do what Git asks, or give --include-secrets. Git said: "
                        + complaint.replaceAll("\\s+", " ")));
    }

    @Override
    public boolean matches(String path) {
        try {
            // Without the dot, Git would take a leading colon for an instruction.
            checker.getOutputStream().write(("./" + path + "\0").getBytes(UTF_8));
            checker.getOutputStream().flush();
            nextField();
            nextField();
            String pattern = nextField();
            nextField();
            // Git would stop once its warnings have filled their pipe.
            checker.getErrorStream().readNBytes(checker.getErrorStream().available());
            return !pattern.isEmpty() && !pattern.startsWith("!");
        } catch (IOException e) {
            throw failure(top, String.valueOf(e.getMessage()));
        }
    }

    private String nextField() throws IOException {
        ByteArrayOutputStream field = new ByteArrayOutputStream();
        for (int next = checker.getInputStream().read();
                next != 0;
                next = checker.getInputStream().read()) {
            if (next < 0) {
                throw new IOException(complaintOf(checker));
            }
            field.write(next);
        }
        return field.toString(UTF_8);
    }

    @Override
    public boolean tracks(String path) {
        String name = composed(path);
        String below = tracked.ceiling(name + "/");
        return tracked.contains(name) || (below != null && below.startsWith(name + "/"));
    }

    private static String composed(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC);
    }

    @Override
    public void close() {
        Processes.terminate(checker);
    }
}
