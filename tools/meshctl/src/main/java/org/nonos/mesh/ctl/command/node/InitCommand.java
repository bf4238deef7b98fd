package org.nonos.mesh.ctl.command.node;

import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.autostart.ServiceStart;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.TextInput;
import org.nonos.mesh.ctl.option.ServiceOption;
import org.nonos.mesh.ctl.run.ClosedRealm;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.run.NodeSetup;
import org.nonos.mesh.ctl.run.RealmKeySetting;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.process.ShellWords;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prepares a data folder: settings to edit, and a passphrase for the identity key if the operator wants one. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        description = "Prepares a data folder with a settings file, before the first mesh up.")
public final class InitCommand implements Callable<Integer> {

    @Option(
            names = "--data",
            paramLabel = "DIR",
            defaultValue = NodeFolder.USUAL,
            description = "The data folder (default: ${DEFAULT-VALUE}).")
    Path data = Path.of(".");

    @Option(
            names = "--realm",
            defaultValue = "nonos",
            description = "The name of the mesh to join. Only nodes with the same realm connect to each other"
                    + " (default: nonos).")
    String realm = "nonos";

    @Option(
            names = "--ask-passphrase",
            description = "Ask for a passphrase for the identity key, and store it in the data folder in a file"
                    + " that only you can read.")
    boolean askPassphrase;

    @Option(
            names = "--new-realm-key",
            description = "Begin a closed mesh. This makes a key, and stores it in the data folder as realm-key.")
    boolean newRealmKey;

    @Option(
            names = "--realm-key-file",
            paramLabel = "FILE",
            description =
                    "Join a closed mesh with the keys in this file. The node keeps reading the file, so leave it in place.")
    @Nullable
    Path realmKeyFile;

    @Mixin
    ServiceOption service = new ServiceOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        String name = realmName();
        NodeSetup setup = NodeSetup.ofService(data);
        if (service.given && setup.isSystem()) {
            prepareSystemService(setup, name);
        } else {
            prepareFolder(name);
        }
        if (service.given) {
            ServiceStart.start(setup);
        }
        String next = service.given
                ? (setup.isSystem() ? "sudo " : "") + "mesh invite"
                        + (setup.keyFile().isPresent() ? " --with-key" : "")
                : "mesh up";
        System.out.println("prepared " + (service.given ? "the service" : data) + "; next: " + next
                + (data.endsWith(".nonos-mesh") ? "" : " --data " + inShell(data.toString())));
        return ExitCode.OK;
    }

    /** The confined node cannot read a key in somebody's home folder, so it gets a copy. */
    private void prepareSystemService(NodeSetup setup, String name) throws IOException, InterruptedException {
        if (askPassphrase) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "--ask-passphrase does not apply to the system service; set mesh.gateway.passphrase-file in its settings instead");
        }
        if (realmKeyFile != null) {
            setup.enter(ClosedRealm.read(name, keyFile().orElseThrow()));
        } else if (newRealmKey) {
            setup.enter(new ClosedRealm(name, List.of(RealmKeys.generate(new SecureRandom()))));
        } else {
            setup.enter(name);
        }
    }

    private void prepareFolder(String name) {
        Path settings = data.resolve("mesh.properties");
        if (Files.exists(settings)) {
            throw new CtlFailure(ExitCode.CONFIG, settings + " already exists; edit it, or choose another --data");
        }
        Optional<Path> keyFile = keyFile();
        NodeFolder.make(data);
        try {
            String passphraseLine = askPassphrase ? keepPassphrase() : "#mesh.gateway.passphrase-file=\n";
            if (newRealmKey) {
                write(keyFile.orElseThrow(), RealmKeys.generate(new SecureRandom()) + "\n");
            }
            String keyLine = keyFile.map(it -> RealmKeys.SETTING + "=" + NodeSetup.written(it.toString()))
                    .orElse("#" + RealmKeys.SETTING + "=");
            write(settings, """
                    # Settings of this node. docs/reference in the source tree lists every key.
                    mesh.realm=%s
                    # A file with the keys of a closed mesh. Without it, anybody can join.
                    %s
                    # Where other nodes reach this one; "host:port", several with commas. Empty: found out by itself.
                    #mesh.gateway.advertised-endpoints=
                    # A file that holds the passphrase of the identity key.
                    %s""".formatted(NodeSetup.written(name), keyLine, passphraseLine));
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.CONFIG, "cannot prepare " + data + ": " + NodeFolder.reason(e));
        }
        if (newRealmKey) {
            System.out.println(
                    "made the realm key " + keyFile.orElseThrow() + "; copy it to the other machines in private");
        }
    }

    private Optional<Path> keyFile() {
        if (realmKeyFile == null) {
            return Optional.of(data.resolve("realm-key").toAbsolutePath())
                    .filter(_ -> newRealmKey)
                    .map(InitCommand::requireNew);
        }
        if (newRealmKey) {
            throw new CtlFailure(ExitCode.USAGE, "give either --new-realm-key or --realm-key-file");
        }
        Path file = RealmKeySetting.toPath(realmKeyFile.toString());
        byte[] text = TextInput.read(file, RealmKeys.MAX_FILE_BYTES).getBytes(StandardCharsets.UTF_8);
        if (RealmKeys.parse(text) instanceof Decoded.Refused<RealmKeys>(String _, String detail)) {
            throw new CtlFailure(ExitCode.CONFIG, file + " " + detail + "; copy the file from a member of the mesh");
        }
        return Optional.of(file);
    }

    private static Path requireNew(Path file) {
        if (Files.exists(file)) {
            throw new CtlFailure(
                    ExitCode.CONFIG, file + " already exists; name it with --realm-key-file, or delete it");
        }
        return file;
    }

    private String realmName() {
        String name = TypedText.name(TypedText.line(realm));
        try {
            return new Realm(name).name();
        } catch (IllegalArgumentException e) {
            throw new CtlFailure(ExitCode.USAGE, "--realm \"" + name + "\": " + e.getMessage());
        }
    }

    private static String inShell(String path) {
        return path.matches("[\\w@%+=:,./-]+") ? path : ShellWords.quote(path);
    }

    private String keepPassphrase() throws IOException {
        Console console = Terminal.console()
                .orElseThrow(() -> new CtlFailure(ExitCode.CONFIG, "--ask-passphrase needs a terminal to ask on"));
        char[] first = console.readPassword("passphrase for the identity key: ");
        char[] second = console.readPassword("once more: ");
        if (first == null || second == null || first.length < 8 || !Arrays.equals(first, second)) {
            throw new CtlFailure(
                    ExitCode.CONFIG, "the passphrases differ, or have fewer than 8 characters; run the command again");
        }
        Path file = data.resolve("passphrase");
        write(file, new String(first));
        Arrays.fill(first, '\0');
        Arrays.fill(second, '\0');
        return "mesh.gateway.passphrase-file="
                + NodeSetup.written(file.toAbsolutePath().toString()) + "\n";
    }

    private static void write(Path file, String text) throws IOException {
        DurableFiles.create(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
