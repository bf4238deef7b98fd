package org.nonos.mesh.ctl.command.node;

import java.io.IOException;
import java.nio.file.Path;
import org.nonos.mesh.ctl.autostart.Autostart;
import org.nonos.mesh.ctl.autostart.Launch;
import org.nonos.mesh.ctl.autostart.UserService;
import org.nonos.mesh.ctl.run.NodeFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The node as a background service of this user. */
@Command(
        name = "service",
        mixinStandardHelpOptions = true,
        description = "Runs your node in the background, from login.")
public final class UserServiceCommand {

    @Command(
            name = "install",
            mixinStandardHelpOptions = true,
            description = "Starts the node now and at each login; run again, it restarts the node.")
    void install(
            @Option(
                            names = "--data",
                            paramLabel = "DIR",
                            defaultValue = NodeFolder.USUAL,
                            description = "the node's data folder (default: ${DEFAULT-VALUE})")
                    Path data)
            throws IOException, InterruptedException {
        autostart().install(Launch.of(data, System.getenv()));
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            description = "Stops the node and no longer starts it; keeps its data.")
    void remove() throws IOException, InterruptedException {
        autostart().remove();
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            description = "Shows the service; status 0 if its node is ready, 66 if there is none, else 69.")
    int status() throws IOException, InterruptedException {
        return autostart().status();
    }

    private static Autostart autostart() {
        return new Autostart(UserService.ofThisSystem(), System.out);
    }
}
