package org.nonos.mesh.ctl.client;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.platform.login.SystemService;

/**
 * What a node leaves in its data folder for tools on the same machine.
 *
 * @param data the node's data folder
 * @param token shown with each call
 * @param address null: the node of this folder has not said yet where it answers, and nobody is asked in its stead
 */
record NodeTraces(Path data, String token, @Nullable URI address) {

    private static final Path ENABLED_SYSTEM_UNIT =
            Path.of("/etc/systemd/system/multi-user.target.wants/sovereign-mesh.service");

    /** @throws CtlFailure when there is no token to show */
    static NodeTraces read(Path data) {
        if (data.equals(SystemService.JOBS_DATA)) {
            return new NodeTraces(data, ofSystemNode("admin-token"), NodeAddress.parse(ofSystemNode("admin-url")));
        }
        Path folder = data.resolve("gateway");
        return new NodeTraces(data, token(data, folder.resolve("admin-token")), address(folder));
    }

    private static String ofSystemNode(String name) {
        try {
            return SystemService.readAsNode(name)
                    .orElseThrow(() -> new CtlFailure(
                            ExitCode.UNREACHABLE,
                            "the system service's node has not written its " + name + "; "
                                    + start(SystemService.JOBS_DATA) + " starts it"));
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.UNREACHABLE, "the node's " + name + " cannot be read: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CtlFailure(ExitCode.FAILED, "interrupted");
        }
    }

    private static String token(Path data, Path file) {
        String token;
        try {
            token = Files.readString(file).strip();
        } catch (NoSuchFileException e) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "no node has run in " + data + " yet, so it holds no admin token; start one with " + start(data)
                            + ", or name another folder with --data"
                            + (Files.exists(ENABLED_SYSTEM_UNIT)
                                    ? "; for this machine's system service, use sudo -u sovereign-mesh mesh"
                                    : ""));
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "there is no readable admin token in " + file.getParent()
                            + "; run this as the user who runs the node, or name another folder with --data");
        }
        if (!token.chars().allMatch(c -> c > ' ' && c < 127)) {
            throw new CtlFailure(ExitCode.DENIED, file + " holds no token; delete it, and the node creates a new one");
        }
        return token;
    }

    /** A folder with a token and no identity is no node's: the token was copied there, as from a container. */
    private static @Nullable URI address(Path folder) {
        try {
            return NodeAddress.parse(Files.readString(folder.resolve("admin-url")));
        } catch (IOException e) {
            return Files.exists(folder.resolve("identity.key")) ? null : NodeAddress.parse(NodeClient.DEFAULT_URL);
        }
    }

    /** The command that starts the node of a data folder. */
    static String start(Path data) {
        if (data.equals(SystemService.JOBS_DATA)) {
            return "sudo systemctl enable --now sovereign-mesh";
        }
        boolean usual = data.equals(Path.of(System.getProperty("user.home"), ".nonos-mesh"));
        return usual ? "mesh up" : "mesh up --data " + data;
    }
}
