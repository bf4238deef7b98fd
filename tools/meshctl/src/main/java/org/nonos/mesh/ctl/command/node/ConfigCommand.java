package org.nonos.mesh.ctl.command.node;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.SettingJson;
import org.nonos.mesh.admin.node.SettingsVerdictJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.run.NodeProcess;
import org.nonos.mesh.ctl.run.NodeSetup;
import org.nonos.mesh.ctl.run.OwnCommand;
import org.nonos.mesh.ctl.run.PackagedSettings;
import org.nonos.mesh.ctl.run.RealmKeySetting;
import org.nonos.mesh.platform.login.SystemService;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.realm.RealmKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A node's settings. */
@Command(
        name = "config",
        mixinStandardHelpOptions = true,
        description = "Checks and shows settings, sets the log level, replaces tokens.")
public final class ConfigCommand {
    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            description = "Validates all settings. The exit status is 78 if a setting is invalid.")
    int check(
            @Mixin NodeOptions node,
            @Option(
                            names = "--running",
                            description =
                                    "Let the running services check their settings. This is the default in a container, and with --url or --json.")
                    boolean running,
            @Option(
                            names = "--set",
                            paramLabel = "KEY=VALUE",
                            description =
                                    "Check as if this setting or environment variable were added. May be repeated.")
                    @Nullable
                    Map<String, String> given)
            throws IOException, InterruptedException {
        Map<String, String> changes = Objects.requireNonNullElse(given, Map.of());
        return running || node.json || node.isElsewhere()
                ? checkRunning(node, changes)
                : checkFolder(node.data, changes);
    }

    private static int checkRunning(NodeOptions node, Map<String, String> changes) {
        try (NodeClient client = node.connect()) {
            Answer<SettingsVerdictJson> answer = client.exchange(NodeApi.checkSettings(changes));
            node.show(System.out, answer, ConfigCommand::print);
            return answer.value().problems().isEmpty() ? ExitCode.OK : ExitCode.CONFIG;
        }
    }

    private static void print(SettingsVerdictJson verdict) {
        verdict.warnings().forEach(it -> System.err.println("warning: " + it));
        verdict.problems().forEach(it -> System.err.println("error: " + it));
        if (verdict.problems().isEmpty()) {
            System.out.println("the settings of all six services are good");
        }
    }

    private static int checkFolder(Path data, Map<String, String> changes) throws IOException, InterruptedException {
        if (NodeSetup.ofService(data).isSystem() && Files.notExists(data.resolve("mesh.properties"))) {
            return checkAsNode(changes);
        }
        boolean system = PackagedSettings.of(data).isPresent();
        PackagedSettings.settle(data);
        ProcessBuilder check = new ProcessBuilder(new ArrayList<>(NodeProcess.command()));
        check.command().addAll(List.of("check-settings", "--mesh.data-dir=" + data.toAbsolutePath()));
        changes.forEach((name, value) -> {
            if (name.startsWith("MESH_")) {
                check.environment().put(name, value);
            } else {
                check.command().add("--" + name + "=" + value);
            }
        });
        int status = check.inheritIO().start().waitFor();
        if (status == ExitCode.OK) {
            checkClosedMesh(data, system);
            System.out.println(system ? "the settings of the system service are good" : "the settings are good");
        }
        return status;
    }

    /** Root does not open the node's folder, which could have links to root's files. The check runs where systemd starts the node. */
    private static int checkAsNode(Map<String, String> changes) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(OwnCommand.words());
        command.addAll(List.of("config", "check", "--data=" + SystemService.NODE_DATA));
        changes.forEach((name, value) -> command.add("--set=" + name + "=" + value));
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
        return node.ask(NodeApi.settings(), all -> print(all.items()));
    }

    private static void print(List<SettingJson> settings) {
        for (SettingJson setting : settings) {
            boolean differs = settings.stream()
                            .filter(it -> it.key().equals(setting.key()))
                            .count()
                    > 1;
            System.out.println(setting.key() + "=" + setting.value()
                    + (differs ? " # " + String.join(", ", setting.layers()) : ""));
        }
        // Every process has the setting mesh.layers, so a layer that no row names has not answered.
        Set<String> answered =
                settings.stream().flatMap(it -> it.layers().stream()).collect(Collectors.toSet());
        List<String> missing = Stream.of(Layer.values())
                .map(Layer::id)
                .filter(it -> !answered.contains(it))
                .toList();
        if (!answered.isEmpty() && !missing.isEmpty()) {
            System.err.println("warning: these services do not answer, so their settings are missing: "
                    + String.join(", ", missing));
        }
    }

    @Command(
            name = "replace-token",
            mixinStandardHelpOptions = true,
            description = "Replaces the running node's admin token. The old one stops working at once.")
    int replaceToken(
            @Mixin NodeOptions node,
            @Option(names = "--read", description = "Replace the read-only token instead.") boolean read) {
        String kind = read ? "read" : "admin";
        return node.ask(
                NodeApi.replaceToken(kind),
                token -> System.out.println(
                        node.isElsewhere()
                                ? token.secret()
                                : "the old token no longer works; the new one is in gateway/" + kind
                                        + "-token in the node's data folder"));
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
