package org.nonos.mesh.benchmarks.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import org.nonos.mesh.benchmarks.Jars;
import org.nonos.mesh.ctl.demo.DemoNode;

/** The {@code mesh} command as a process. Its progress and errors go to this program's standard error. */
final class MeshCommand {
    private MeshCommand() {}

    static Process start(DemoNode node, String... words) throws IOException {
        ProcessBuilder command =
                new ProcessBuilder(Jars.launcher().toString()).redirectError(ProcessBuilder.Redirect.INHERIT);
        command.command().addAll(List.of(words));
        command.environment().put("MESH_DATA_DIR", node.folder().toString());
        return command.start();
    }

    /** Returns the first line of the output. */
    static String run(DemoNode node, String... words) throws IOException, InterruptedException {
        Process process = start(node, words);
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IllegalStateException("mesh " + words[0] + " failed with status " + process.exitValue());
        }
        return output.lines().findFirst().orElse("");
    }
}
