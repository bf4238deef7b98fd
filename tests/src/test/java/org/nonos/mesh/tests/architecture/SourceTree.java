package org.nonos.mesh.tests.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The repository as files: for tests that hold documents against the code. */
final class SourceTree {

    static final Path ROOT = findRoot();
    private static final List<Path> FILES =
            filesIn(ROOT).filter(Files::isRegularFile).sorted().toList();

    private SourceTree() {}

    private static Path findRoot() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("mesh")) || !Files.exists(folder.resolve("discovery-service"))) {
            folder = folder.getParent();
        }
        return folder;
    }

    /** Every main Java source. */
    static List<Path> mainSources() {
        return files(
                path -> path.toString().endsWith(".java") && path.toString().contains("/src/main/java/"));
    }

    static List<Path> files(Predicate<Path> wanted) {
        return FILES.stream().filter(wanted).toList();
    }

    /** Build output has most of the files, so the walk does not enter it. */
    private static Stream<Path> filesIn(Path folder) {
        try (Stream<Path> children = Files.list(folder)) {
            return children.filter(path -> !path.endsWith("target") && !path.endsWith(".git")).toList().stream()
                    .flatMap(path ->
                            Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) ? filesIn(path) : Stream.of(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String read(Path path) {
        try {
            return Files.readString(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Group 1 of every match in the main sources. */
    static TreeSet<String> inMainSources(Pattern pattern) {
        TreeSet<String> found = new TreeSet<>();
        for (Path source : mainSources()) {
            Matcher matcher = pattern.matcher(read(source));
            while (matcher.find()) {
                found.add(matcher.group(1));
            }
        }
        return found;
    }

    /** Group 1 of every match in docs/reference. */
    static TreeSet<String> inReference(Pattern pattern) {
        TreeSet<String> found = new TreeSet<>();
        for (Path page : files(path -> path.startsWith(ROOT.resolve("docs/reference"))
                && path.toString().endsWith(".md"))) {
            Matcher matcher = pattern.matcher(read(page));
            while (matcher.find()) {
                found.add(matcher.group(1));
            }
        }
        return found;
    }
}
