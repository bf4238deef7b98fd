package org.nonos.mesh.tests.runner;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Describes one JVM that runs test classes, and starts it in the folder of its first module. */
record TestJvm(Path root, List<String> modules, List<String> options, String tags, List<String> classes) {
    /** The file tests/pom.xml gives Maven the same variables, and has the reasons. */
    private static final Map<String, String> ACCEPTANCE_VARIABLES = Map.of(
            "TESTCONTAINERS_RYUK_DISABLED", "true",
            "TESTCONTAINERS_HOST_OVERRIDE", "localhost",
            "MESH_JAVA_OPTS", "-XX:TieredStopAtLevel=1");

    /** JUnit interrupts a test that hangs. This limit is for one that ignores the interrupt. */
    private static final long MAX_MINUTES = 70;

    private static final long LAST_LINES_MILLIS = 10_000;
    private static final int SHOWN_LOG_LINES = 20;

    /** @param passed is false also if the JVM has ended before its tests did */
    record Result(boolean passed, long tests) {}

    boolean isAcceptance() {
        return Selection.isAcceptance(classes.get(0));
    }

    /** The JVM prints its results to the terminal, and everything that the tests print goes into the log. */
    Result run(Path log, Consumer<String> terminal) throws IOException, InterruptedException {
        Path count = log.resolveSibling(log.getFileName() + ".count");
        Files.deleteIfExists(count);
        Process process = command(count).redirectError(log.toFile()).start();
        process.getOutputStream().close();
        Thread printer = new Thread(
                () -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(terminal));
        printer.start();
        if (!process.waitFor(MAX_MINUTES, TimeUnit.MINUTES)) {
            terminal.accept("The tests of " + modules.get(0) + " are stopped after " + MAX_MINUTES + " minutes.");
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
        // A process that a test has left behind may keep the pipe open.
        printer.join(LAST_LINES_MILLIS);
        if (Files.notExists(count)) {
            List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            terminal.accept(
                    "FAILED  The JVM of " + modules.get(0) + " ended early, with status " + process.exitValue() + ":");
            lines.stream().skip(Math.max(0, lines.size() - SHOWN_LOG_LINES)).forEach(terminal);
            return new Result(false, 0);
        }
        long tests = Long.parseLong(Files.readString(count));
        Files.delete(count);
        return new Result(process.exitValue() == 0, tests);
    }

    private ProcessBuilder command(Path count) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(options);
        command.addAll(List.of("-cp", classPath(), JUnitMain.class.getName(), count.toString()));
        command.addAll(List.of(isAcceptance() ? "target/failsafe-reports" : "target/surefire-reports", tags));
        command.addAll(classes);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(root.resolve(modules.get(0)).toFile());
        // Tests use file names beyond ASCII, which Java refuses without a UTF-8 locale.
        builder.environment().put("LC_ALL", "C.UTF-8");
        if (isAcceptance()) {
            builder.environment().putAll(ACCEPTANCE_VARIABLES);
        }
        return builder;
    }

    private String classPath() throws IOException {
        Set<String> entries = new LinkedHashSet<>();
        for (String module : modules) {
            entries.add(root.resolve(module).resolve("target/test-classes").toString());
            entries.add(root.resolve(module).resolve("target/classes").toString());
        }
        for (String module : modules) {
            entries.addAll(dependencies(module));
        }
        entries.add(root.resolve("tests/target/classes").toString());
        dependencies("tests").stream()
                .filter(it -> it.contains("junit-platform-launcher"))
                .forEach(entries::add);
        return String.join(File.pathSeparator, entries);
    }

    private List<String> dependencies(String module) throws IOException {
        return List.of(Files.readString(root.resolve(module).resolve("target/class-path"))
                .strip()
                .split(File.pathSeparator));
    }
}
