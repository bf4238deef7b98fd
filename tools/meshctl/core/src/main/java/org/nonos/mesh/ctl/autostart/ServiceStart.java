package org.nonos.mesh.ctl.autostart;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.run.NodeSetup;
import org.nonos.mesh.platform.login.SystemService;
import org.nonos.mesh.platform.login.UserService;

/** Does the work of the option {@code --service}. */
public final class ServiceStart {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    private ServiceStart() {}

    /** Starts or restarts the node as a service, and returns once it is ready. */
    public static void start(NodeSetup setup) throws IOException, InterruptedException {
        Path data = setup.data();
        if (!setup.isSystem()) {
            new Autostart(UserService.ofThisSystem(), System.err).install(ShellLaunch.of(data, System.getenv()));
            return;
        }
        NodeFolder.make(data);
        System.err.println("starting the system service sovereign-mesh");
        SystemService.restartNode();
        Polling polling = Polling.every(1_000);
        while (!isReady(data)) {
            if (!SystemService.isNodeActive() || !polling.pauseWithin(START_TIMEOUT)) {
                throw new CtlFailure(
                        ExitCode.UNREACHABLE,
                        "the node has not become ready; journalctl -u sovereign-mesh says why, and sudo systemctl restart sovereign-mesh tries again");
            }
        }
        System.err.println("the node runs, and starts at each boot; give its commands with sudo");
    }

    private static boolean isReady(Path data) {
        try (NodeClient client = NodeClient.ofDataFolder(data, "")) {
            return client.ready();
        } catch (CtlFailure _) {
            return false;
        }
    }
}
