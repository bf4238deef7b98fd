package org.nonos.mesh.ctl.command.node;

import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.run.NodeFolder;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.process.ShellWords;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.text.Quotes;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.Command;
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

    @Override
    public Integer call() {
        String name = realmName();
        Path settings = data.resolve("mesh.properties");
        if (Files.exists(settings)) {
            throw new CtlFailure(ExitCode.CONFIG, settings + " already exists; edit it, or choose another --data");
        }
        NodeFolder.make(data);
        try {
            String passphraseLine = askPassphrase ? keepPassphrase() : "#mesh.gateway.passphrase-file=\n";
            write(settings, """
                    # Settings of this node. docs/reference in the source tree lists every key.
                    mesh.realm=%s
                    # Where other nodes reach this one; "host:port", several with commas. Empty: found out by itself.
                    #mesh.gateway.advertised-endpoints=
                    # A file that holds the passphrase of the identity key.
                    %s""".formatted(written(name), passphraseLine));
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.CONFIG, "cannot prepare " + data + ": " + NodeFolder.reason(e));
        }
        System.out.println("prepared " + data + "; next: mesh up"
                + (data.endsWith(".nonos-mesh") ? "" : " --data " + inShell(data.toString())));
        return ExitCode.OK;
    }

    private String realmName() {
        String name = TypedText.line(realm);
        try {
            return new Realm(name).name();
        } catch (IllegalArgumentException e) {
            throw new CtlFailure(ExitCode.USAGE, "--realm \"" + name + "\": " + e.getMessage());
        }
    }

    /** So that the settings file says it again: a backslash escapes there, and a # may begin a comment. */
    private static String written(String value) {
        String escaped = value.replace("\\", "\\\\");
        String quote = value.contains("\"") ? "'" : "\"";
        return value.indexOf('#') < 0 && Quotes.closing(value) < 0 ? escaped : quote + escaped + quote;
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
        return "mesh.gateway.passphrase-file=" + written(file.toAbsolutePath().toString()) + "\n";
    }

    private static void write(Path file, String text) throws IOException {
        DurableFiles.create(file, text.getBytes(StandardCharsets.UTF_8));
    }
}
