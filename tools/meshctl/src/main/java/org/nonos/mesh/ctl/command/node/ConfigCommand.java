package org.nonos.mesh.ctl.command.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.run.NodeProcess;
import org.nonos.mesh.ctl.run.NodeSetup;
import org.nonos.mesh.platform.login.SystemService;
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
        boolean system = NodeSetup.ofService(data).isSystem() && Files.notExists(data.resolve("mesh.properties"));
        Path folder = system ? SystemService.NODE_DATA : data.toAbsolutePath();
        List<String> command = new ArrayList<>(NodeProcess.command());
        command.addAll(List.of("check-settings", "--mesh.data-dir=" + folder));
        ProcessBuilder check = system
                ? new ProcessBuilder(SystemService.asNode(command)).directory(folder.toFile())
                : new ProcessBuilder(command);
        int status = check.inheritIO().start().waitFor();
        if (status == ExitCode.OK) {
            System.out.println(system ? "the settings of the system service are good" : "the settings are good");
        }
        return status;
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
