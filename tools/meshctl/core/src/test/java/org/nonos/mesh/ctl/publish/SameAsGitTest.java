package org.nonos.mesh.ctl.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.nonos.mesh.platform.process.Programs;

/** Compares a share of random repositories with what {@code git ls-files} lists there. */
class SameAsGitTest {
    private static final List<String> FOLDERS = List.of("", "docs/", "Private/", "dist/", "vendor/", "docs/output/");
    private static final List<String> FILES =
            List.of("dump.SQL", "dump.sql", "tax.txt", "figure.pdf", "é.csv", ":colon", "a b.log", "app.pyc");
    private static final List<String> PATTERNS = List.of(
            "*.sql",
            "private/",
            "*.pdf",
            "!figure.pdf",
            "/vendor/tax.txt",
            "dist",
            "output/",
            "?.csv",
            "**/tax.*",
            " *.log",
            "docs/*",
            "!docs/output",
            ":*",
            "*.py[cod]",
            "TAX.TXT # taxes");

    @TempDir
    Path work;

    private final Random random = new Random();

    private static List<String> git(Path folder, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "git",
                "-C",
                folder.toString(),
                "-c",
                "user.name=test",
                "-c",
                "user.email=test@example.org",
                "-c",
                "protocol.file.allow=always"));
        command.addAll(List.of(arguments));
        Programs.Result result = Programs.execute(command);
        assertThat(result.status()).as(result.output()).isZero();
        return List.of(result.output().split("\0"));
    }

    private String some(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private void writePatterns(Path file) throws IOException {
        write(
                file,
                Stream.generate(() -> some(PATTERNS)).limit(random.nextInt(4)).collect(Collectors.joining("\n")));
    }

    private Path repository(String name) throws Exception {
        git(work, "init", name);
        git(work.resolve(name), "commit", "--allow-empty", "-m", "Begin");
        return work.resolve(name);
    }

    /** Returns the files that Git tracks or would add. */
    private List<String> fill(Path tree) throws Exception {
        git(tree, "config", "core.ignoreCase", String.valueOf(random.nextBoolean()));
        Path global = Files.createTempFile(work, "ignore", "");
        git(tree, "config", "core.excludesFile", global.toString());
        writePatterns(global);
        writePatterns(tree.resolve(
                git(tree, "rev-parse", "--git-path", "info/exclude").getFirst()));
        for (String folder : FOLDERS) {
            writePatterns(tree.resolve(folder + ".gitignore"));
            for (String file : FILES) {
                write(tree.resolve(folder + file), "text");
            }
        }
        git(tree, "add", "--force", "./" + some(FOLDERS) + "figure.pdf");
        return git(tree, "ls-files", "-z", "--cached", "--others", "--exclude-standard");
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("git.seeds", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aShareHasExactlyTheFilesThatGitDoesNotIgnore(int seed) throws Exception {
        random.setSeed(seed * 7_919L);
        Path tree = repository("main");
        if (seed % 2 == 1) {
            git(tree, "worktree", "add", "../linked");
            tree = work.resolve("linked");
        }
        git(tree, "submodule", "add", repository("library").toString(), "module");
        Set<String> expected = new TreeSet<>(fill(tree));
        expected.remove("module");
        fill(tree.resolve("module")).forEach(it -> expected.add("module/" + it));

        FolderSelection shared =
                FolderSelection.of(tree, new PackingRules(List.of(), false), FolderSelection.Use.SHARE, false);

        assertThat(shared.files.keySet()).containsExactlyElementsOf(expected);
    }

    @Test
    void aRepositoryThatGitRefusesStopsTheCommand() throws Exception {
        Path tree = repository("main");
        write(tree.resolve("notes.txt"), "text");
        write(tree.resolve(".git/config"), "[broken");

        assertThatThrownBy(() ->
                        FolderSelection.of(tree, new PackingRules(List.of(), false), FolderSelection.Use.SHARE, false))
                .hasMessageContainingAll("bad config", "--include-secrets");
    }
}
