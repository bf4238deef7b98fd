package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.FolderLock;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.client.ProgressTimeout;
import org.nonos.mesh.platform.process.Processes;
import org.nonos.mesh.protocol.realm.RealmKeys;
import tools.jackson.databind.node.JsonNodeFactory;

/** A node in a process of its own. */
public final class NodeProcess {

    /** Where the node's output goes. */
    public enum Output {
        /** To this terminal. */
        INHERIT,
        /** To node.log in the data folder. */
        FILE
    }

    private static final long READY_MILLIS = 120_000;
    static final String QUICK_COMPILER_ONLY = "-XX:TieredStopAtLevel=1";

    private final Path data;
    private final Process process;

    private NodeProcess(Path data, Process process) {
        this.data = data;
        this.process = process;
    }

    /** Starts the node whose jar the launcher named in MESH_NODE_JAR, or the system property mesh.node-jar names. */
    public static NodeProcess start(Path data, List<String> arguments, Output output) throws IOException {
        refuseWhereOneRuns(data);
        return launch(command(), data, arguments, output);
    }

    /**
     * The node of {@code mesh up}, not started yet. It writes to this terminal, and runs the kept watches and follows.
     *
     * @param heapMib the most that the node's heap may take, unless a JVM option of the operator's says otherwise
     */
    public static ProcessBuilder foreground(Path data, List<String> arguments, long heapMib) throws IOException {
        refuseWhereOneRuns(data);
        JvmOptions options = JvmOptions.of(System.getenv());
        List<String> launcher = OwnCommand.words();
        for (int i = 0; i < launcher.size(); i++) {
            options = options.and("-Dnode.launcher." + i + "=" + launcher.get(i));
        }
        return builder(program().command(java(), heapMib, options), data, arguments, Output.INHERIT);
    }

    /** Starts a node that exits when its standard input closes, and so when this process ends in any way. */
    static NodeProcess startAttached(Path data, List<String> arguments) throws IOException {
        JvmOptions options = forCommand().and("-Dnode.exit-with-input=true");
        List<String> command = program().command(java(), NodeMemory.heapMib(NodeMemory.totalMib()), options);
        ProcessBuilder builder = builder(command, data, arguments, Output.FILE);
        // Only the arguments decide whether the node takes the user's realm key into a link's mesh.
        builder.environment().keySet().removeIf(name -> FolderSettings.isNameOf(RealmKeys.SETTING, name));
        return launch(data, builder);
    }

    /** Starts a node that exits once that file is unlocked. Ctrl-C does not reach it, since other commands may be using it. */
    static NodeProcess startOnDemand(Path data, List<String> arguments, Path lockFile, NodeUse use) throws IOException {
        JvmOptions options = forCommand().and("-Dnode.exit-when-unlocked=" + lockFile.toAbsolutePath());
        if (use == NodeUse.BRIEF && !options.decide(QUICK_COMPILER_ONLY)) {
            options = options.and(QUICK_COMPILER_ONLY);
        }
        List<String> command = program().command(java(), NodeMemory.heapMib(NodeMemory.totalMib()), options);
        // Until the node writes its new address, the old one would be asked in vain.
        Files.deleteIfExists(data.resolve("gateway/admin-url"));
        return launch(Processes.detached(command), data, arguments, Output.FILE);
    }

    private static JvmOptions forCommand() {
        JvmOptions own = JvmOptions.of(System.getenv());
        return own.and(NodeProgram.flagsIn("command-options").stream()
                .filter(flag -> !own.decide(flag))
                .toArray(String[]::new));
    }

    /** The command line of that node, up to its own arguments. */
    public static List<String> command() throws IOException {
        return program().command(java(), NodeMemory.heapMib(NodeMemory.totalMib()), JvmOptions.of(System.getenv()));
    }

    private static NodeProgram program() throws IOException {
        String jar = System.getenv().getOrDefault("MESH_NODE_JAR", System.getProperty("mesh.node-jar", ""));
        if (jar.isEmpty() || !Files.isReadable(Path.of(jar))) {
            throw new CtlFailure(
                    ExitCode.CONFIG, "the node's jar is not there (MESH_NODE_JAR=" + jar + "); start it with ./mesh");
        }
        return NodeProgram.of(Path.of(jar));
    }

    static NodeProcess start(
            NodeProgram program, long heapMib, JvmOptions own, Path data, List<String> arguments, Output output)
            throws IOException {
        return launch(program.command(java(), heapMib, own), data, arguments, output);
    }

    private static NodeProcess launch(List<String> program, Path data, List<String> arguments, Output output)
            throws IOException {
        return launch(data, builder(program, data, arguments, output));
    }

    private static ProcessBuilder builder(List<String> program, Path data, List<String> arguments, Output output)
            throws IOException {
        NodeFolder.make(data);
        PackagedSettings.settle(data);
        List<String> command = new ArrayList<>(program);
        command.add("--mesh.data-dir=" + data.toAbsolutePath());
        if (Files.exists(data.resolve("mesh.properties"))) {
            // The node's default; said here because it adds up with a location that the operator gives.
            command.add("--spring.config.additional-location=mesh-data-folder:");
        }
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        // The C library otherwise keeps a pool for every few threads, which together hold tens of MiB of nothing.
        builder.environment().putIfAbsent("MALLOC_ARENA_MAX", "2");
        if (output == Output.INHERIT) {
            builder.inheritIO();
        } else {
            builder.redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            data.resolve("node.log").toFile()));
        }
        return builder;
    }

    public static NodeProcess launch(Path data, ProcessBuilder builder) throws IOException {
        return new NodeProcess(data, builder.start());
    }

    /** The node would say so itself, but meanwhile the one that runs there would be taken for the new one. */
    private static void refuseWhereOneRuns(Path data) {
        if (FolderLock.of(data) == FolderLock.HELD) {
            String process =
                    FolderLock.holder(data).map(pid -> " (process " + pid + ")").orElse("");
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "the data folder " + data + " is in use by another node" + process
                            + "; end it, or name another folder with --data");
        }
    }

    static String java() {
        return System.getenv()
                .getOrDefault(
                        "MESH_JAVA",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString());
    }

    /** Waits until the node says that it is ready; false when it ended, or has made no progress for so long. */
    public boolean awaitReady(long millis) throws InterruptedException {
        ProgressTimeout timeout = ProgressTimeout.of(Duration.ofMillis(millis), process.toHandle());
        return awaitReady(data, () -> process.isAlive() && !timeout.isOver());
    }

    /** Waits for the node of a folder, as long as the condition holds. */
    public static boolean awaitReady(Path data, BooleanSupplier condition) throws InterruptedException {
        // A JVM's first client and first JSON reader take long to make. Now nobody waits for it; once the node answers,
        // somebody would.
        new NodeClient(NodeClient.DEFAULT_URL, "").close();
        Answer.read(JsonNodeFactory.instance.objectNode(), StatusJson.class);
        for (Polling polling = new Polling(); condition.getAsBoolean(); ) {
            if (isReady(data)) {
                return true;
            }
            // On a slow machine, frequent questions would delay the start.
            Thread.sleep(Math.clamp(polling.elapsedMillis() / 100, 20, 2_000));
        }
        return false;
    }

    /** For a node that writes its log to a file, whose last line says why it did not start. */
    void requireReady(String name) throws IOException, InterruptedException {
        if (!awaitReady(READY_MILLIS)) {
            kill();
            List<String> log = Files.readAllLines(data.resolve("node.log"));
            throw new CtlFailure(
                    ExitCode.UNREACHABLE, name + " did not start" + (log.isEmpty() ? "" : ": " + log.getLast()));
        }
    }

    public boolean isReady() {
        return isReady(data);
    }

    private static boolean isReady(Path data) {
        Path folder = data.resolve("gateway");
        if (!Files.exists(folder.resolve("admin-token")) || !Files.exists(folder.resolve("admin-url"))) {
            return false;
        }
        try (NodeClient client = NodeClient.ofDataFolder(data, "")) {
            return client.ready();
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public long pid() {
        return process.pid();
    }

    public int waitFor() throws InterruptedException {
        return process.waitFor();
    }

    /** False when it still runs, and has made no progress for this time. */
    boolean waitFor(long millis) throws InterruptedException {
        ProgressTimeout timeout = ProgressTimeout.of(Duration.ofMillis(millis), process.toHandle());
        while (!process.waitFor(1, TimeUnit.SECONDS)) {
            if (timeout.isOver()) {
                return false;
            }
        }
        return true;
    }

    /** SIGTERM, without waiting. */
    void terminate() {
        Processes.terminate(process);
    }

    /** SIGKILL for the node and for what it has started. */
    void killAll() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /** SIGKILL: the node gets no chance to tidy up. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor();
    }

    /** SIGTERM, and SIGKILL when it does not end within twenty seconds, which leaves time to drain the relay. */
    public void stop() {
        Processes.terminate(process);
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
