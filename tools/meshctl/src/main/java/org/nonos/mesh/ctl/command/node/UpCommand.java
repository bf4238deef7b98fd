package org.nonos.mesh.ctl.command.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.InvitedJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.command.network.JoinOutcome;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.run.LauncherPipe;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.run.NodeMemory;
import org.nonos.mesh.ctl.run.NodeProcess;
import org.nonos.mesh.ctl.run.RealmKeySetting;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.text.Spelling;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs one node in the foreground, until Ctrl-C. */
@Command(
        name = "up",
        mixinStandardHelpOptions = true,
        description = "Runs a node until you press Ctrl-C.",
        footerHeading = "%nExamples:%n",
        footer = {"  mesh up", "  mesh up --join INVITATION"})
public final class UpCommand implements Callable<Integer> {

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = NodeFolder.USUAL,
            description = "The node's data folder (default: ${DEFAULT-VALUE}).")
    Path data = Path.of(".");

    @Option(names = "--join", paramLabel = "INVITATION", description = "Accept this invitation once the node is up.")
    @Nullable
    String invitation;

    @Option(
            names = "--realm",
            paramLabel = "NAME",
            description = "The name of the mesh to join. Only nodes with the same realm connect to each other"
                    + " (default: nonos).")
    @Nullable
    String realm;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            description = "A file that contains the passphrase of the identity key.")
    @Nullable
    Path passphraseFile;

    @Option(
            names = "--realm-key-file",
            paramLabel = "FILE",
            description =
                    "A file with the keys of a closed mesh, one on each line. Only nodes that share a key can connect.")
    @Nullable
    Path realmKeyFile;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Set any setting, as in --set mesh.gateway.link-port=40600. May be repeated.")
    Map<String, String> settings = Map.of();

    @Option(
            names = "--heap",
            paramLabel = "SIZE",
            description = "The maximum size of the Java heap, such as 384m (default: up to 512m, depending on the"
                    + " available memory).")
    @Nullable
    String heap;

    @Option(
            names = "--metered",
            description = "Reduce traffic on a metered connection. The node sends no padding, keeps few"
                    + " connections, and neither relays nor seeds.")
    boolean metered;

    @Mixin
    RadioOptions radio = new RadioOptions();

    @Mixin
    OverlayOptions overlay = new OverlayOptions();

    /** What follows the greeting. */
    Runnable whenReady = () -> {};

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<Integer> failed = LauncherPipe.nodeStatus();
        if (failed.isPresent()) {
            return explain(failed.get());
        }
        NodeMemory.tooLittle(NodeMemory.totalMib()).ifPresent(note -> System.err.println("note: " + note));
        ProcessBuilder node = NodeProcess.foreground(data, arguments(), heapMib());
        Optional<LauncherPipe> launcher = LauncherPipe.find();
        if (launcher.isEmpty()) {
            return supervise(NodeProcess.launch(data, node));
        }
        launcher.get().start(node);
        greetWhenReady(() -> true);
        return ExitCode.OK;
    }

    private int supervise(NodeProcess process) throws InterruptedException {
        AtomicBoolean asked = new AtomicBoolean();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            asked.set(true);
            process.stop();
        }));
        greetWhenReady(process::isAlive);
        int status = process.waitFor();
        return asked.get() ? status : explain(status);
    }

    private static int explain(int status) {
        NodeMemory.want(status).ifPresent(why -> System.err.println("error: " + why));
        return status;
    }

    private void greetWhenReady(BooleanSupplier alive) throws InterruptedException {
        if (NodeProcess.awaitReady(data, alive)) {
            FolderSettings.remember(data, arguments());
            greet();
            whenReady.run();
        }
    }

    private List<String> arguments() {
        Map<String, String> given = new LinkedHashMap<>();
        given.putAll(radio.settings());
        given.putAll(overlay.settings());
        given.values().removeIf(String::isEmpty);
        if (metered) {
            given.put("mesh.connection.metered", "true");
        }
        if (realm != null) {
            given.put("mesh.realm", realm);
        }
        if (realmKeyFile != null) {
            given.put(
                    RealmKeys.SETTING,
                    RealmKeySetting.toPath(realmKeyFile.toString()).toString());
        }
        if (passphraseFile != null) {
            given.put(
                    "mesh.gateway.passphrase-file",
                    passphraseFile.toAbsolutePath().toString());
        }
        settings.forEach((key, value) -> {
            String name = TypedText.strip(key).replaceFirst("^-+", "");
            if (Spelling.letters(name).equals("meshdatadir")) {
                throw new CtlFailure(
                        ExitCode.USAGE,
                        "the data folder cannot be chosen with --set; name the data folder with --data");
            }
            given.keySet().stream()
                    .filter(option -> Spelling.letters(option).equals(Spelling.letters(name)))
                    .findFirst()
                    .ifPresent(option -> {
                        throw new CtlFailure(
                                ExitCode.USAGE,
                                option + " is given twice, by its own option and by --set; remove one of them");
                    });
            given.put(name, value);
        });
        return given.entrySet().stream()
                .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
                .toList();
    }

    private long heapMib() {
        return heap == null
                ? NodeMemory.heapMib(NodeMemory.totalMib())
                : NodeMemory.mib(heap)
                        .orElseThrow(() -> new CtlFailure(
                                ExitCode.USAGE, "--heap takes a size like 384m or 1g, not \"" + heap + "\""));
    }

    private void greet() throws InterruptedException {
        try (NodeClient client = NodeClient.ofDataFolder(data, "")) {
            System.out.println("node  " + client.send(NodeApi.status()).onionAddress());
            System.out.println("page  " + client.pageHint(Terminal.isInteractive()));
            if (invitation != null) {
                InvitedJson invited = client.send(PeerApi.accept(invitation));
                System.out.println("took the invitation");
                JoinOutcome.await(client, invited);
            }
        } catch (CtlFailure e) {
            System.err.println("error: " + e.getMessage());
        }
    }
}
