package org.nonos.mesh.tests.acceptance;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.run.FolderSettings;

/** A node of a {@link TestMesh}. It keeps its folder and ports from one start to the next. */
public abstract sealed class TestNode permits InProcessNode, ProcessNode {

    private final int number;
    private final Path folder;
    private final List<String> settings;
    private @Nullable NodeClient client;

    /** @param settings as {@code --name=value}; of two with one name, the later counts */
    TestNode(int number, Path folder, List<String> settings) {
        this.number = number;
        this.folder = folder;
        this.settings = settings;
    }

    abstract void launch(List<String> arguments) throws IOException;

    /** Does nothing unless the node runs. */
    abstract void shutDown();

    public abstract boolean isReady();

    public int number() {
        return number;
    }

    public Path folder() {
        return folder;
    }

    /** Runs {@code mesh WORDS} for this node's folder in this JVM. If the node is stopped, the command may start one. */
    public Typed mesh(Object... words) {
        rememberSettings();
        return Typed.mesh(folder, words);
    }

    /** As {@code mesh up} does. A node that a command starts in this folder then stays on loopback and in this mesh. */
    final synchronized void rememberSettings() {
        if (Files.isDirectory(folder) && !FolderSettings.of(folder).arguments().equals(arguments())) {
            FolderSettings.remember(folder, arguments());
        }
    }

    /** The same with these bytes as standard input. */
    public Typed meshWithInput(byte[] input, Object... words) {
        return StandardStreams.withInput(input, () -> mesh(words));
    }

    public synchronized NodeClient client() {
        if (client == null) {
            client = NodeClient.ofDataFolder(folder, "");
        }
        return client;
    }

    /**
     * May return before the node is ready.
     *
     * @param more settings for this start only
     */
    public void start(String... more) throws IOException {
        launch(arguments(more));
    }

    /** Of two arguments with one name, Spring would keep both values. */
    private List<String> arguments(String... more) {
        Map<String, String> byName = new LinkedHashMap<>();
        Stream.concat(settings.stream(), Stream.of(more)).forEach(it -> byName.put(it.split("=")[0], it));
        return List.copyOf(byName.values());
    }

    public void awaitReady() {
        await("node " + number + " is ready").atMost(TestMesh.LIMIT).until(this::isReady);
    }

    /** Stops the node if it runs, starts it, and returns when it is ready. */
    public void restart(String... more) throws IOException {
        stop();
        start(more);
        awaitReady();
    }

    /** In an orderly way. The next {@link #client} reads the admin token again, which a restore replaces. */
    public synchronized void stop() {
        shutDown();
        if (client != null) {
            client.close();
            client = null;
        }
    }

    /** For what only a process has: signals, a log, a heap, the launcher. */
    public ProcessNode process() {
        if (this instanceof ProcessNode process) {
            return process;
        }
        throw new IllegalStateException(
                "node " + number + " runs in this JVM; start it with processes(" + number + ")");
    }
}
