package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** A script of this module that starts real nodes. The test is skipped, with the script's words, where the machine lacks something. */
final class Script {

    private static final int CANNOT_RUN_HERE = 77;

    static final int MAX_MINUTES = 30;

    private Script() {}

    /** Runs all scenarios of the script (tests/scenarios.sh), and reports each as a test. */
    static Stream<DynamicTest> scenarios(String script) throws IOException, InterruptedException {
        return scenarios(script, _ -> true);
    }

    /** Runs the scenarios whose line in the output of {@code --list} is selected. Such a line reads "GROUP NAME". */
    static Stream<DynamicTest> scenarios(String script, Predicate<String> selected)
            throws IOException, InterruptedException {
        List<String> names = Typed.other(script, "--list")
                .done()
                .lines()
                .filter(selected)
                .map(line -> line.split(" ")[1])
                .toList();
        assertThat(names).isNotEmpty();
        Path reports = execute(Stream.concat(Stream.of(script), names.stream()).toArray(String[]::new));
        return names.stream().map(name -> DynamicTest.dynamicTest(name, () -> assertPassed(script, name, reports)));
    }

    static void run(String script, String scenario) throws IOException, InterruptedException {
        assertPassed(script, scenario, execute(script, scenario));
    }

    private static void assertPassed(String script, String scenario, Path reports) throws IOException {
        if (!Files.exists(reports.resolve(scenario + ".passed"))) {
            Path log = reports.resolve(scenario + ".log");
            throw new AssertionError("tests/" + script + " " + scenario
                    + (Files.exists(log)
                            ? " failed:\n" + read(log)
                            : " did not begin:\n" + read(reports.resolve("output"))));
        }
    }

    /** Returns the folder of the reports. */
    private static Path execute(String... command) throws IOException, InterruptedException {
        Path reports = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "scenarios-");
        Path output = reports.resolve("output");
        ProcessBuilder script =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        script.environment().put("SCENARIO_REPORTS", reports.toString());
        Process process = script.start();
        try {
            process.waitFor(MAX_MINUTES, TimeUnit.MINUTES);
        } finally {
            process.destroy();
        }
        int status = process.waitFor();
        String said = read(output);
        System.out.println(said);
        assumeTrue(status != CANNOT_RUN_HERE, said);
        return reports;
    }

    /** Tolerates bytes that are not UTF-8. */
    private static String read(Path log) throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    }
}
