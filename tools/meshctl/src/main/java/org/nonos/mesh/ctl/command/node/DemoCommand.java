package org.nonos.mesh.ctl.command.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.demo.CeremonyDemo;
import org.nonos.mesh.ctl.demo.Demo;
import org.nonos.mesh.ctl.demo.DemoMesh;
import org.nonos.mesh.ctl.demo.DemoProgram;
import org.nonos.mesh.ctl.publish.NodeSecrets;
import org.nonos.mesh.ctl.publish.Source;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.view.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the main job with five nodes on this machine. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description =
                "Starts five nodes on this machine, ships approved releases to two of them, and shows onion routing, proofs and fees.")
public final class DemoCommand implements Callable<Integer> {

    private static final int NODES = 5;
    private static final int CEREMONY_NODES = 3;

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "The file to publish and fetch after the releases (default: a program, packed with 40 MB of data).")
    @Nullable
    Path file;

    @Option(names = "--exit", description = "Exit when the steps are done instead of waiting for Ctrl-C.")
    boolean exit;

    @Option(names = "--keep", paramLabel = "DIR", description = "Keep the nodes' data folders and logs in DIR.")
    @Nullable
    Path keep;

    @Option(
            names = "--ceremony",
            description =
                    "Demonstrate Groth16 instead. Three nodes create a key together and use it to prove a receipt.")
    boolean ceremony;

    @Option(
            names = "--depth",
            paramLabel = "N",
            defaultValue = "20",
            description = "With --ceremony, create a key for up to 2^N members. N is from 2, which is quickest, to"
                    + " 20 (default: 20).")
    int depth = 20;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path toPublish = file == null ? Path.of(System.getenv().getOrDefault("MESH_NODE_JAR", "")) : file;
        if (!Files.isRegularFile(toPublish) || !Files.isReadable(toPublish)) {
            throw new CtlFailure(ExitCode.NOT_FOUND, "there is no readable file \"" + toPublish + "\"");
        }
        if (file != null) {
            // Before any node starts. The demo's nodes do not know the secrets of the user's own.
            Source.ofFile(
                            file,
                            new Source.Checks(NodeSecrets.of(NodeFolder.usual(), Optional.empty()), _ -> {}, _ -> {}))
                    .close();
        }
        Path home = keep == null ? Files.createTempDirectory("nonos-mesh-demo-") : keep;
        boolean held = false;
        try (DemoMesh mesh = mesh(home)) {
            Thread stopper = new Thread(mesh::close);
            Runtime.getRuntime().addShutdownHook(stopper);
            held = ceremony
                    ? new CeremonyDemo(mesh, System.out, Terminal.isInteractive(), depth).run(toPublish)
                    : new Demo(mesh, System.out, Terminal.isInteractive())
                            .run(file == null ? DemoProgram.pack(home) : file, file == null);
            if (!held) {
                mesh.keepLogs();
                System.out.println("The nodes' logs are kept in " + home);
            } else if (!exit) {
                System.out.println("Open the page above; Ctrl-C ends the nodes.");
                new CountDownLatch(1).await();
            }
        }
        return held ? ExitCode.OK : ExitCode.FAILED;
    }

    private DemoMesh mesh(Path home) throws IOException {
        return ceremony
                ? new DemoMesh(home, CEREMONY_NODES, keep == null, number -> CeremonyDemo.settings(depth))
                : new DemoMesh(home, NODES, keep == null, number -> Demo.SETTINGS);
    }
}
