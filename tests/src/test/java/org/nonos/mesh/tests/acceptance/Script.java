package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** A script of this module that starts real nodes. The test is skipped, with the script's words, where the machine lacks something. */
final class Script {

    private static final int CANNOT_RUN_HERE = 77;

    private Script() {}

    static void run(Path folder, int mostMinutes, String... command) throws IOException, InterruptedException {
        Path log = folder.resolve("log");
        ProcessBuilder script =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = script.start();
        if (!process.waitFor(mostMinutes, TimeUnit.MINUTES)) {
            process.destroy();
        }
        int status = process.waitFor();
        String said = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        System.out.println(said);
        assumeTrue(status != CANNOT_RUN_HERE, said);
        assertThat(status).as(said).isZero();
    }
}
