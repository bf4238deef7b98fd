package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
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

    private final NodeProgram program;
    private final Path home = Files.createTempDirectory("nonos-mesh-training-");
    private final String realm = "training-" + UUID.randomUUID();
    private final List<NodeProcess> started = new CopyOnWriteArrayList<>();

    private NodeTraining(Path packaged) throws IOException {
        program = NodeProgram.unpacked(packaged);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            started.forEach(NodeProcess::killAll);
            delete(home);
        }));
    }

    /**
     * Leaves the cache beside the unpacked jar, and nothing else.
     *
     * @throws CtlFailure when there is no cache at the end
     */
    public static void run(Path packaged, Exercise exercise) throws IOException, InterruptedException {
        NodeTraining training = new NodeTraining(packaged);
        announce("starting a node and its peer");
        NodeProcess node = training.startRecording(NodeProgram.flagsIn("recording-options"));
        NodeProcess peer = training.start("peer", JvmOptions.of(Map.of()).and(NodeProcess.QUICK_COMPILER_ONLY));
        training.awaitReady();
        exercise.run(training.home.resolve("node"), training.home.resolve("peer"));
        peer.kill();
        training.finish(node);
    }

    /**
     * Records only the classes that a node without peers loads. The cache gets no profiles, because a method that was profiled under the
     * quick compiler alone would never be optimised afterwards.
     *
     * @param exercise is given the data folder of the running node
     */
    public static void runBriefly(Path packaged, Consumer<Path> exercise) throws IOException, InterruptedException {
        NodeTraining training = new NodeTraining(packaged);
        announce("starting a node");
        NodeProcess node = training.startRecording(List.of(NodeProcess.QUICK_COMPILER_ONLY, "-XX:-AOTRecordTraining"));
        training.awaitReady();
        exercise.accept(training.home.resolve("node"));
        training.finish(node);
    }

    /** Prints a step in the form that the launcher shows as progress. */
    public static void announce(String step) {
        System.out.println("progress: " + step);
    }

    private NodeProcess startRecording(List<String> flags) throws IOException {
        Files.deleteIfExists(program.cachePlace());
        return start("node", new JvmOptions(flags, List.of()).and("-XX:AOTCacheOutput=" + program.cachePlace()));
    }

    private void awaitReady() throws InterruptedException {
        for (NodeProcess node : started) {
            if (!node.awaitReady(READY_MILLIS)) {
                throw new CtlFailure(ExitCode.FAILED, "the node did not become ready in its training run");
            }
        }
    }

    private void finish(NodeProcess node) throws IOException, InterruptedException {
        announce("writing the caches");
        node.terminate();
        recordRunner(program);
        if (!node.waitFor(WRITE_MILLIS) || !Files.isReadable(program.cachePlace())) {
            throw new CtlFailure(ExitCode.FAILED, "the node's training run left no cache");
        }
    }

    private NodeProcess start(String name, JvmOptions options) throws IOException {
        NodeProcess node = NodeProcess.start(
                program,
                NodeMemory.heapMib(NodeMemory.totalMib()),
                options,
                home.resolve(name),
                List.of(
                        "--mesh.realm=" + realm,
                        "--mesh.gateway.loopback=true",
                        "--mesh.gateway.beacon-enabled=false",
                        "--mesh.gateway.follows=",
                        "--mesh.gateway.link-port=0",
                        "--mesh.gateway.admin-port=0",
                        "--mesh.gateway.socks-port=0"),
                NodeProcess.Output.FILE);
        started.add(node);
        return node;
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
