package org.nonos.mesh.ctl.command.network;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.peer.InvitedJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.nonos.mesh.protocol.text.SavedText;
import org.nonos.mesh.protocol.wire.Decoded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes an invitation. */
@Command(
        name = "join",
        mixinStandardHelpOptions = true,
        description = "Accepts an invitation that another node's operator gave you, and waits for the connection.",
        footerHeading = "%nExample:%n",
        footer = {"  mesh join INVITATION"})
public final class JoinCommand implements Callable<Integer> {

    /** As many characters as are read, in UTF-16. */
    private static final int MAX_FILE_BYTES = 2 * InvitationText.MAX_CHARS;

    private static final String STANDARD_INPUT = "-";

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(
            arity = "1..*",
            paramLabel = "INVITATION",
            description = "The invitation that mesh invite printed on the other machine, or a file that contains"
                    + " it. Use - to read standard input.")
    List<String> invitation = List.of();

    @Option(
            names = "--no-wait",
            description = "Exit once the invitation is accepted, without waiting for the connection.")
    boolean noWait;

    @Override
    public Integer call() throws InterruptedException {
        String uri = uri(String.join(" ", invitation));
        try (NodeClient client = node.connect()) {
            Answer<InvitedJson> invited = client.exchange(PeerApi.accept(uri));
            node.show(
                    System.out,
                    invited,
                    answer -> System.out.println("invited by "
                            + answer.onionAddress() + "; dialling "
                            + String.join(" ", answer.endpoints())));
            if (!noWait) {
                JoinOutcome.await(client, invited.value());
            }
        }
        return ExitCode.OK;
    }

    /** What is no invitation and no file goes to the node as it is, which says what is wrong with it. */
    private static String uri(String typed) {
        if (typed.equals(STANDARD_INPUT)) {
            return read("standard input", System.in);
        }
        if (InvitationText.find(typed) instanceof Decoded.Ok<String>(String uri)) {
            return uri;
        }
        return isFile(typed) ? readFile(Path.of(typed)) : typed;
    }

    private static boolean isFile(String name) {
        try {
            return Files.isRegularFile(Path.of(name));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private static String readFile(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file.toString(), in);
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.NOT_FOUND, "there is no readable file " + file + "; check the path and its permissions");
        }
    }

    private static String read(String name, InputStream in) {
        return switch (SavedText.decode(bytes(name, in))) {
            case Decoded.Refused<String>(String code, String detail) ->
                throw new CtlFailure(ExitCode.FAILED, name + " " + detail);
            case Decoded.Ok<String>(String text) ->
                switch (InvitationText.find(text)) {
                    case Decoded.Ok<String>(String uri) -> uri;
                    case Decoded.Refused<String>(String code, String detail) ->
                        throw new CtlFailure(
                                ExitCode.FAILED, "The invitation in " + name + " is not usable: " + detail + ".");
                };
        };
    }

    private static byte[] bytes(String name, InputStream in) {
        try {
            return in.readNBytes(MAX_FILE_BYTES);
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.FAILED, name + " could not be read: " + e.getMessage());
        }
    }
}
