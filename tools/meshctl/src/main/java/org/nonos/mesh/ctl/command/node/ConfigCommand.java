package org.nonos.mesh.ctl.command.node;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.run.NodeProcess;
import org.nonos.mesh.ctl.run.NodeSetup;
import org.nonos.mesh.ctl.run.OwnCommand;
import org.nonos.mesh.ctl.run.PackagedSettings;
import org.nonos.mesh.ctl.run.RealmKeySetting;
import org.nonos.mesh.platform.login.SystemService;
import org.nonos.mesh.protocol.realm.RealmKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A node's settings. */
@Command(
        name = "config",
        mixinStandardHelpOptions = true,
        description = "Checks settings, shows them, and changes the log level.")
public final class ConfigCommand {
    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            description = "Validates all settings. The exit status is 78 if a setting is invalid.")
    int check(
            @Option(
                            names = "--data",
                            paramLabel = "DIR",
                            defaultValue = NodeFolder.USUAL,
                            description = "The node's data folder (default: ${DEFAULT-VALUE}).")
                    Path data)
            throws IOException, InterruptedException {
        if (NodeSetup.ofService(data).isSystem() && Files.notExists(data.resolve("mesh.properties"))) {
            return checkAsNode();
        }
        boolean system = PackagedSettings.of(data).isPresent();
        PackagedSettings.settle(data);
        List<String> command = new ArrayList<>(NodeProcess.command());
        command.addAll(List.of("check-settings", "--mesh.data-dir=" + data.toAbsolutePath()));
        int status = new ProcessBuilder(command).inheritIO().start().waitFor();
        if (status == ExitCode.OK) {
            checkClosedMesh(data, system);
            System.out.println(system ? "the settings of the system service are good" : "the settings are good");
        }
        return status;
    }

    /** Root does not open the node's folder, which could have links to root's files. The check runs where systemd starts the node. */
    private static int checkAsNode() throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(OwnCommand.words());
        command.addAll(List.of("config", "check", "--data=" + SystemService.NODE_DATA));
        return new ProcessBuilder(SystemService.asNode(command))
                .directory(new File("/"))
                .inheritIO()
                .start()
                .waitFor();
    }

    /** Unless the package's own unit starts the node, the key file may still come from the environment or an option. */
    private static void checkClosedMesh(Path data, boolean system) {
        if (!new RealmKeySetting(FolderSettings.of(data), System.getenv()).isLost()) {
            return;
        }
        String problem = "this node has run in a closed mesh, so it does not start without " + RealmKeys.SETTING
                + ", which its settings lack";
        if (system && !SystemService.isUnitEdited()) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    problem + "; set it again, or delete "
                            + data.resolve("gateway").resolve(RealmKeys.MARK_FILE) + " to open the node");
        }
        System.err.println("note: " + problem + "; name the key file there, or at the node's start");
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Lists the settings that the running node was given.")
    int show(@Mixin NodeOptions node) {
        return node.ask(
                NodeApi.settings(), all -> all.items().forEach(it -> System.out.println(it.key() + "=" + it.value())));
    }

    @Command(name = "log", mixinStandardHelpOptions = true, description = "Sets the running node's log level.")
    int log(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "LEVEL", description = "The new log level: error, warn, info, debug or trace.")
                    String level,
            @Option(
                            names = "--layer",
                            paramLabel = "LAYER",
                            defaultValue = "all",
                            description = "The layer whose log level is changed (default: all).")
                    String layer) {
        return node.change("set until the next start", NodeApi.setLogLevel(layer, level));
    }
}
