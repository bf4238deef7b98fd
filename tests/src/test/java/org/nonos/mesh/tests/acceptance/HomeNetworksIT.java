package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code tests/networks/run}, which says what it tries. */
class HomeNetworksIT {

    private static final int CANNOT_RUN_HERE = 77;

    @Test
    @Timeout(value = 31, unit = TimeUnit.MINUTES)
    void nodesLinkBehindRoutersAndLiveThroughMovesOutagesAndWrongClocks(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        ProcessBuilder script =
                new ProcessBuilder("networks/run").redirectErrorStream(true).redirectOutput(log.toFile());
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = script.start();
        if (!process.waitFor(30, TimeUnit.MINUTES)) {
            process.destroy();
        }
        int status = process.waitFor();
        String said = Files.readString(log);
        System.out.println(said);

        assumeTrue(status != CANNOT_RUN_HERE, said);
        assertThat(status).as(said).isZero();
    }
}
