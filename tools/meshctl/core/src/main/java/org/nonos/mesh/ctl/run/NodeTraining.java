package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;

/**
 * One run of the unpacked node that records its ahead-of-time cache: classes, and which methods were compiled (JEP 515). The node
 * and a peer start with their usual flags on free loopback ports, with data folders and a realm of their own and without
 * beacons, do their work, and end.
 */
public final class NodeTraining {

    private static final long READY_MILLIS = 120_000;
    /** The JVM writes the cache while it ends. */
    private static final long WRITE_MILLIS = 180_000;

    /** What the node is to be quick at. */
    @FunctionalInterface
    public interface Exercise {
        /** Is given the data folders of both running nodes. */
        void run(Path node, Path peer) throws InterruptedException;
    }

    private NodeTraining() {}

    /**
     * Leaves the cache beside the unpacked jar, and nothing else.
     *
     * @throws CtlFailure when there is no cache at the end
     */
    public static void run(Path packaged, Exercise exercise) throws IOException, InterruptedException {
        NodeProgram program = NodeProgram.unpacked(packaged);
        Path cache = program.cachePlace();
        Path home = Files.createTempDirectory("nonos-mesh-training-");
        String realm = "training-" + UUID.randomUUID();
        JvmOptions recording =
                new JvmOptions(NodeProgram.flagsIn("recording-options"), List.of()).and("-XX:AOTCacheOutput=" + cache);
        List<NodeProcess> started = new CopyOnWriteArrayList<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            started.forEach(NodeProcess::killAll);
            delete(home);
        }));
        NodeProcess node = start(program, recording, home.resolve("node"), realm);
        started.add(node);
        NodeProcess peer =
                start(program, JvmOptions.of(Map.of()).and("-XX:TieredStopAtLevel=1"), home.resolve("peer"), realm);
        started.add(peer);
        if (!node.awaitReady(READY_MILLIS) || !peer.awaitReady(READY_MILLIS)) {
            throw new CtlFailure(ExitCode.FAILED, "the node did not become ready in its training run");
        }
        exercise.run(home.resolve("node"), home.resolve("peer"));
        peer.kill();
        node.terminate();
        recordRunner(program);
        if (!node.waitFor(WRITE_MILLIS) || !Files.isReadable(cache)) {
            throw new CtlFailure(ExitCode.FAILED, "the node's training run left no cache");
        }
    }

    private static NodeProcess start(NodeProgram program, JvmOptions options, Path data, String realm)
            throws IOException {
        return NodeProcess.start(
                program,
                NodeMemory.heapMib(NodeMemory.totalMib()),
                options,
                data,
                List.of(
                        "--mesh.realm=" + realm,
                        "--mesh.gateway.loopback=true",
                        "--mesh.gateway.beacon-enabled=false",
                        "--mesh.gateway.follows=",
                        "--mesh.gateway.link-port=0",
                        "--mesh.gateway.admin-port=0",
                        "--mesh.gateway.socks-port=0"),
                NodeProcess.Output.FILE);
    }

    /** The cache of the processes that run capsules. Without it they only start more slowly. */
    private static void recordRunner(NodeProgram program) throws IOException, InterruptedException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        new ProcessBuilder(java, "-cp", program.jar().toString(), "org.nonos.mesh.capsule.sandbox.ChildProcesses")
                .inheritIO()
                .start()
                .waitFor();
    }

    private static void delete(Path folder) {
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            System.err.println("error: cannot remove " + folder + ": " + e.getMessage());
        }
    }
}
