package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.run.NodeProcess;

/** The packaged node in a JVM of its own, started as {@code mesh up} starts it. */
public final class ProcessNode extends TestNode {

    private volatile @Nullable NodeProcess process;

    ProcessNode(int number, Path folder, List<String> settings) {
        super(number, folder, settings);
    }

    @Override
    void launch(List<String> arguments) throws IOException {
        process = NodeProcess.start(folder(), arguments, NodeProcess.Output.FILE);
    }

    @Override
    void shutDown() {
        if (process != null) {
            started().stop();
        }
    }

    /** Fails at once when the process has ended. */
    @Override
    public boolean isReady() {
        if (!started().isAlive()) {
            throw new IllegalStateException("node " + number() + " has ended:\n" + log());
        }
        return started().isReady();
    }

    /** Runs {@code ./mesh WORDS} for this node in another process. */
    public Typed launcher(Object... words) throws IOException {
        rememberSettings();
        return Typed.launcher(folder(), words);
    }

    public long pid() {
        return started().pid();
    }

    /** SIGKILL. */
    public void kill() throws InterruptedException {
        started().kill();
    }

    /** Of all its starts. */
    public String log() {
        Path log = folder().resolve("node.log");
        try {
            return Files.exists(log) ? Files.readString(log) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private NodeProcess started() {
        return Objects.requireNonNull(process, "the node was not started");
    }
}
