package org.nonos.mesh.platform.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.platform.process.Programs;

/**
 * Describes the package's two systemd units. The node runs confined under its own account, and root's jobs run in a unit of their own,
 * from a folder that the node can neither read nor write.
 */
public final class SystemService {
    /** This data folder holds root's jobs, and no node. */
    public static final Path JOBS_DATA = Path.of("/var/lib/sovereign-mesh-jobs");

    public static final String JOBS_UNIT = "sovereign-mesh-jobs";

    private static final String ACCOUNT = "sovereign-mesh";
    private static final Path GATEWAY = Path.of("/var/lib/sovereign-mesh/.nonos-mesh/gateway");

    private SystemService() {}

    /** Returns whether this process is root's, on a machine where the package's node has run. */
    public static boolean isUsableAsRoot() {
        return "root".equals(System.getProperty("user.name"))
                && Files.isDirectory(Path.of("/run/systemd/system"))
                && Files.exists(GATEWAY);
    }

    /** Reads a small file of the node's gateway with the node's own rights, because the node could make it a link to a secret of root. */
    public static Optional<String> readAsNode(String name) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("timeout", "20", "setpriv", "--reuid", ACCOUNT, "--regid", ACCOUNT));
        command.addAll(List.of("--clear-groups", "--reset-env", "setsid", "--wait", "head", "--bytes=4096"));
        command.add(GATEWAY.resolve(name).toString());
        Programs.Result read = Programs.execute(command);
        return Optional.of(read.output().strip()).filter(it -> read.status() == 0 && it.matches("[!-~]+"));
    }

    /** Starts the unit for root's jobs now and at each boot. The unit starts the node too. */
    public static void enableJobs() throws IOException, InterruptedException {
        Programs.Result result = Programs.execute(List.of("systemctl", "enable", "--now", JOBS_UNIT));
        if (result.status() != 0) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.REFUSED, "systemctl enable --now " + JOBS_UNIT + " failed: " + result.output());
        }
    }
}
