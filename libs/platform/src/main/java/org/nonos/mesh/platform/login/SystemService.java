package org.nonos.mesh.platform.login;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.process.Programs;

/**
 * Describes the package's two systemd units. The node runs confined under its own account, and root's jobs run in a unit of their own,
 * from a folder that the node can neither read nor write.
 */
public final class SystemService {
    /** This data folder holds root's jobs, and no node. */
    public static final Path JOBS_DATA = Path.of("/var/lib/sovereign-mesh-jobs");

    public static final String JOBS_UNIT = "sovereign-mesh-jobs";

    /** Only root can write to this folder, which has the settings and the realm key of the package's node. */
    public static final Path SETTINGS = Path.of("/etc/sovereign-mesh");

    /** This is the data folder of the package's node. Its settings are a link into {@link #SETTINGS}. */
    public static final Path NODE_DATA = Path.of("/var/lib/sovereign-mesh/.nonos-mesh");

    private static final String ACCOUNT = "sovereign-mesh";
    private static final Path GATEWAY = NODE_DATA.resolve("gateway");

    private SystemService() {}

    /** Returns whether this process is root's, on a machine that has systemd and the package. */
    public static boolean isManageable() {
        return "root".equals(System.getProperty("user.name"))
                && Files.isDirectory(Path.of("/run/systemd/system"))
                && Files.isDirectory(SETTINGS);
    }

    /** Returns whether the package's node has also run there. */
    public static boolean isUsableAsRoot() {
        return isManageable() && Files.exists(GATEWAY);
    }

    /** Returns whether the operator has edited the node's unit, which may then give the node further settings. */
    public static boolean isUnitEdited() {
        Path units = Path.of("/etc/systemd/system");
        return Files.exists(units.resolve(ACCOUNT + ".service")) || Files.exists(units.resolve(ACCOUNT + ".service.d"));
    }

    /** Lets the node's account read a file in {@link #SETTINGS}, which it still cannot change. */
    public static void letNodeRead(Path file) throws IOException, InterruptedException {
        run("chgrp", ACCOUNT, file.toString());
        UnixModes.set(file, UnixModes.of(file) | 0040);
    }

    /** Starts the node with its present settings, now and at each boot. The caller finds out whether it has become ready. */
    public static void restartNode() throws IOException, InterruptedException {
        run("systemctl", "enable", ACCOUNT);
        Programs.execute(List.of("systemctl", "restart", ACCOUNT));
    }

    public static boolean isNodeActive() throws IOException, InterruptedException {
        return Programs.execute(List.of("systemctl", "is-active", ACCOUNT)).status() == 0;
    }

    /** Reads a small file of the node's gateway with the node's own rights, because the node could make it a link to a secret of root. */
    public static Optional<String> readAsNode(String name) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("timeout", "20"));
        command.addAll(
                asNode(List.of("head", "--bytes=4096", GATEWAY.resolve(name).toString())));
        Programs.Result read = Programs.execute(command);
        return Optional.of(read.output().strip()).filter(it -> read.status() == 0 && it.matches("[!-~]+"));
    }

    /** Returns a command that root can run with the node's rights, and without its own variables or terminal. */
    public static List<String> asNode(List<String> command) {
        List<String> whole = new ArrayList<>(List.of("setpriv", "--reuid", ACCOUNT, "--regid", ACCOUNT));
        whole.addAll(List.of("--clear-groups", "--reset-env", "setsid", "--wait"));
        whole.addAll(command);
        return whole;
    }

    /** Starts the unit for root's jobs now and at each boot. The unit starts the node too. */
    public static void enableJobs() throws IOException, InterruptedException {
        run("systemctl", "enable", "--now", JOBS_UNIT);
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Programs.Result result = Programs.execute(List.of(command));
        if (result.status() != 0) {
            throw new ServiceFailure(
                    ServiceFailure.Kind.REFUSED, String.join(" ", command) + " failed: " + result.output());
        }
    }
}
