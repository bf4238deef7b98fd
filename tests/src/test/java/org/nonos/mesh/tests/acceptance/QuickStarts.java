package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Has the launcher prepare the node as it does for people, which more than halves each of the suite's many starts. */
final class QuickStarts {

    /** The full caches cost more than they save for the few starts of the quick tests. */
    private static final boolean BRIEF = "brief".equals(System.getProperty("it.prepare"));

    private static boolean prepared;

    private QuickStarts() {}

    static synchronized void prepare() throws IOException {
        if (prepared) {
            return;
        }
        ProcessBuilder launcher = new ProcessBuilder("../mesh", "prepare").redirectErrorStream(true);
        if (BRIEF) {
            launcher.command().add("--brief");
        }
        launcher.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = launcher.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(said).isZero();
        prepared = true;
    }
}
