package org.nonos.mesh.tests.runner;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Distributes the selected test classes over JVMs, as the file {@code tests/jvms} says. */
record JvmPlan(Path root, Selection selection) {
    private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
    private static final String TAGS = "tags=";

    /** @throws IllegalArgumentException if a name selects nothing */
    List<TestJvm> jvms() throws IOException {
        List<TestJvm> jvms = new ArrayList<>();
        if (!selection.tier().acceptanceTags.isEmpty()) {
            jvms.add(acceptance());
        }
        if (!selection.tier().unitTags.isEmpty()) {
            for (List<String> line : lines()) {
                jvms.add(unit(line));
            }
        }
        jvms.removeIf(it -> it.classes().isEmpty());
        for (String name : selection.names()) {
            if (jvms.stream()
                    .noneMatch(it -> it.modules().contains(name)
                            || it.classes().stream().anyMatch(test -> test.endsWith("." + name)))) {
                throw new IllegalArgumentException(
                        (selection.tier() == Tier.EVERYTHING ? "there is" : "the tier " + selection.tier() + " has")
                                + " no test class or module \"" + name
                                + "\"; spell it exactly, as in CellTest or libs/onion");
            }
        }
        return jvms;
    }

    private List<List<String>> lines() throws IOException {
        List<List<String>> lines = new ArrayList<>();
        for (String line : Files.readAllLines(root.resolve("tests/jvms"))) {
            if (!line.isBlank() && !line.startsWith("#")) {
                lines.add(List.of(line.strip().split(" +")));
            }
        }
        MODULE.matcher(Files.readString(root.resolve("pom.xml"))).results().forEach(module -> {
            if (lines.stream().noneMatch(line -> line.contains(module.group(1)))) {
                lines.add(List.of(module.group(1)));
            }
        });
        return lines;
    }

    private TestJvm acceptance() throws IOException {
        List<String> options = new ArrayList<>(List.of(
                "@acceptance-options",
                "-Dmesh.node-jar=" + System.getProperty("mesh.node-jar"),
                "-Dit.prepare=" + (selection.tier() == Tier.QUICK ? "brief" : "full")));
        return jvm(true, List.of("tests"), selection.tier().acceptanceTags, options);
    }

    private TestJvm unit(List<String> line) throws IOException {
        List<String> modules = new ArrayList<>();
        List<String> options = new ArrayList<>(List.of("-XX:+UseSerialGC", "-Xms512m", "-Xmx1g"));
        String tags = selection.tier().unitTags;
        for (String word : line) {
            if (word.startsWith(TAGS)) {
                tags = "(" + tags + ") & " + word.substring(TAGS.length());
            } else {
                (word.startsWith("-") ? options : modules).add(word);
            }
        }
        return jvm(false, modules, tags, options);
    }

    private TestJvm jvm(boolean acceptance, List<String> modules, String tags, List<String> ownOptions)
            throws IOException {
        List<String> options = new ArrayList<>(List.of("-XX:+UnlockDiagnosticVMOptions"));
        for (String file : List.of("docker/access-options", "docker/compiler-options", "tests/jvm-options")) {
            options.add("@" + root.resolve(file));
        }
        // Most quick tests end before the optimising compiler would pay.
        if (selection.tier() == Tier.QUICK) {
            options.add("-XX:TieredStopAtLevel=1");
            options.add("@" + root.resolve("docker/short-run-options"));
        }
        options.addAll(ownOptions);
        options.addAll(selection.options());
        List<String> classes = new ArrayList<>();
        for (String module : modules) {
            testClasses(module).stream()
                    .filter(it -> Selection.isAcceptance(it) == acceptance && selection.includes(module, it))
                    .forEach(classes::add);
        }
        return new TestJvm(root, modules, options, selection.withLong() ? tags : "(" + tags + ") & !long", classes);
    }

    /** The sources say which classes there are, so a class that is not compiled fails instead of being left out. */
    private List<String> testClasses(String module) throws IOException {
        Path sources = root.resolve(module).resolve("src/test/java");
        try (Stream<Path> files = Files.isDirectory(sources) ? Files.walk(sources) : Stream.empty()) {
            return files.map(file -> sources.relativize(file).toString())
                    .filter(file -> file.endsWith("Test.java") || file.endsWith("IT.java"))
                    .map(file -> file.replace(".java", "").replace(File.separatorChar, '.'))
                    .sorted()
                    .toList();
        }
    }
}
