package org.nonos.mesh.platform.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.OperatingSystem;
import org.nonos.mesh.platform.file.FileLocks;
import org.nonos.mesh.platform.process.Processes;

/**
 * Does on Windows and macOS what the unit has systemd do: runs the node without a window, bounds its log, and restarts it after a
 * crash but not after a wrong setting.
 */
public final class Supervisor {
    /** A clean end, a missing launcher or JDK, and wrong settings. */
    private static final Set<Integer> FINAL_STATUSES = Set.of(0, 143, 2, 127, 69, 64, 78);

    private static final Duration RESTART_DELAY = Duration.ofSeconds(5);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    private final ServiceFolder folder;
    private final Duration restartDelay;
    private @Nullable Process node;
    private boolean stopping;

    Supervisor(ServiceFolder folder, Duration restartDelay) {
        this.folder = folder;
        this.restartDelay = restartDelay;
    }

    /** Takes no arguments; its jar lies in the {@link ServiceFolder}. */
    public static void main(String[] args) throws IOException, InterruptedException {
        Processes.initialize();
        Path jar = Path.of(System.getProperty("java.class.path")).toAbsolutePath();
        ServiceFolder folder = new ServiceFolder(Objects.requireNonNull(jar.getParent()));
        Supervisor supervisor = new Supervisor(folder, RESTART_DELAY);
        Runtime.getRuntime().addShutdownHook(new Thread(supervisor::stop));
        try (FileChannel lock = folder.openLock()) {
            if (FileLocks.tryLock(lock).isPresent()) {
                supervisor.run();
            }
        } catch (IOException e) {
            folder.log().append((e.getMessage() + "\n").getBytes(UTF_8));
        }
    }

    void run() throws IOException, InterruptedException {
        for (Process process = start(); process != null; process = start()) {
            InputStream output = process.getInputStream();
            // A process that the node leaves behind may keep the pipe open.
            Thread logger =
                    Thread.ofPlatform().daemon().start(() -> folder.log().copy(output));
            int status = process.waitFor();
            logger.join(Duration.ofSeconds(2));
            folder.report(false);
            if (FINAL_STATUSES.contains(status)) {
                return;
            }
            Thread.sleep(restartDelay);
        }
    }

    private synchronized @Nullable Process start() throws IOException {
        if (stopping) {
            return null;
        }
        folder.report(true);
        Launch launch = folder.launch().orElseThrow();
        // No path is an argument, since cmd.exe would read its & and % as syntax.
        ProcessBuilder builder = OperatingSystem.isWindows()
                ? new ProcessBuilder(
                                OperatingSystem.windowsFile("cmd.exe"),
                                "/d",
                                "/c",
                                ".\\" + launch.launcher().getFileName(),
                                "up")
                        .directory(launch.launcher().toFile().getParentFile())
                : new ProcessBuilder("/bin/sh", launch.launcher().toString(), "up");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("MESH_DATA_DIR", launch.data().toString());
        builder.environment().put("SOVEREIGN_MESH_SUPERVISED", "true");
        node = builder.redirectErrorStream(true).start();
        return node;
    }

    private synchronized void stop() {
        stopping = true;
        if (node != null) {
            Processes.stop(node.toHandle(), STOP_TIMEOUT);
        }
    }
}
