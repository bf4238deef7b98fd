package org.nonos.mesh.ctl.command.site;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.platform.process.ShellWords;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the system's ssh with {@link ConnectCommand} as its proxy. */
@Command(name = "ssh", description = "Runs ssh to a name or address in the mesh.")
public final class SshCommand implements Callable<Integer> {

    private static final int SSH_FAILED = 255;
    private static final String JUMP_HINT = """
            mesh ssh takes no jump host; for -J, use plain ssh with this at the top of ~/.ssh/config:
            Host *.mesh
                ProxyCommand mesh connect %h %p
                CanonicalizeHostname no
                VerifyHostKeyDNS no
            """;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    boolean help;

    @Parameters(
            arity = "1..*",
            paramLabel = "ARGUMENT",
            description =
                    "The usual arguments of ssh, such as me@git.alice.mesh. They must come after the options of mesh.")
    List<String> arguments = new ArrayList<>();

    /** From the first word that is no option of ours, all are ssh's. */
    public static void passArguments(CommandLine line) {
        line.setStopAtPositional(true)
                .setUnmatchedOptionsArePositionalParams(true)
                .setPosixClusteredShortOptionsAllowed(false)
                .setExpandAtFiles(false);
    }

    @Override
    public Integer call() throws InterruptedException {
        // The last two keep the name from DNS, whatever the user's configuration says.
        List<String> ssh = new ArrayList<>(List.of(
                "ssh",
                "-oProxyCommand=" + ShellWords.asArgument(proxyCommand()),
                "-oCanonicalizeHostname=no",
                "-oVerifyHostKeyDNS=no"));
        ssh.addAll(arguments);
        try {
            int status = new ProcessBuilder(ssh).inheritIO().start().waitFor();
            if (status == SSH_FAILED && arguments.stream().anyMatch(word -> word.matches("-[a-zA-Z46]*J.*"))) {
                System.err.print(JUMP_HINT);
            }
            return status;
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.NOT_FOUND, "ssh cannot be started; install the OpenSSH client");
        }
    }

    /** ssh expands percent signs, and then gives the line to a shell. */
    private String proxyCommand() {
        List<String> words = new ArrayList<>(List.of(
                System.getenv().getOrDefault("SOVEREIGN_MESH_LAUNCHER", "mesh"), "connect", "--data=" + node.data));
        if (!node.url.isEmpty()) {
            words.add("--url=" + node.url);
        }
        if (node.tokenFile != null) {
            words.add("--token-file=" + node.tokenFile);
        }
        return words.stream()
                        .map(word -> ShellWords.quote(word).replace("%", "%%") + " ")
                        .collect(Collectors.joining())
                + ShellWords.quote("%h") + " %p";
    }
}
