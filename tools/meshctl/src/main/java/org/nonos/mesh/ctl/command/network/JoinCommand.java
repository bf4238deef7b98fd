package org.nonos.mesh.ctl.command.network;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.peer.InvitedJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.autostart.ServiceStart;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.option.ServiceOption;
import org.nonos.mesh.ctl.run.ClosedRealm;
import org.nonos.mesh.ctl.run.NodeSetup;
import org.nonos.mesh.protocol.discovery.Invitation;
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

    @Mixin
    ServiceOption service = new ServiceOption();

    private Optional<ClosedRealm> realm = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        String uri = uri(String.join(" ", invitation));
        if (realm.isEmpty() && !service.given) {
            if (!node.own().remote() && !node.own().exists()) {
                System.err.println(
                        "note: this invitation has no realm key; if its mesh is closed, give every line of mesh invite --with-key instead");
            }
            return join(uri);
        }
        prepareNode(uri);
        return node.withNode(_ -> join(uri));
    }

    /** The invitation is checked first, so that a bad one changes no setting. */
    private void prepareNode(String uri) throws IOException, InterruptedException {
        if (node.isElsewhere()) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "only a node on this machine can be given a key or a service; leave out --url and --token-file");
        }
        long tag = switch (Invitation.parse(uri)) {
            case Decoded.Ok<Invitation>(Invitation it) -> it.record().facts().realmTag();
            case Decoded.Refused<Invitation> refused ->
                throw new CtlFailure(ExitCode.FAILED, "The invitation is not usable: " + refused.detail() + ".");
        };
        NodeSetup setup = service.given ? NodeSetup.ofService(node.data) : NodeSetup.of(node.data);
        node.data = setup.data();
        Optional<ClosedRealm> closed = realm.flatMap(it -> it.withTag(tag));
        if (realm.isPresent() ? closed.isEmpty() : setup.realmTag() != tag) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "the invitation is to a mesh of another name; for a closed mesh, give the whole output of mesh invite --with-key, and for an open one, run mesh init --realm NAME --service first");
        }
        if (closed.isPresent() && !setup.isMemberOf(closed.get())) {
            if (!service.given && !node.own().isStopped()) {
                throw new CtlFailure(
                        ExitCode.CONFIG,
                        "the node must restart to enter a closed mesh; stop it first, or add --service if it runs as a service");
            }
            setup.enter(closed.get());
        }
        if (service.given) {
            ServiceStart.start(setup);
        } else if (node.own().isStopped()) {
            System.err.println(
                    "note: the node runs only for this command; mesh up or mesh service install keeps it running");
        }
    }

    private int join(String uri) throws InterruptedException {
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
    private String uri(String typed) {
        if (typed.equals(STANDARD_INPUT)) {
            return read("standard input", System.in);
        }
        if (InvitationText.find(typed) instanceof Decoded.Ok<String>(String uri)) {
            realm = ClosedRealm.find(typed);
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

    private String readFile(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return read(file.toString(), in);
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.NOT_FOUND, "there is no readable file " + file + "; check the path and its permissions");
        }
    }

    private String read(String name, InputStream in) {
        return switch (SavedText.decode(bytes(name, in))) {
            case Decoded.Refused<String>(String code, String detail) ->
                throw new CtlFailure(ExitCode.FAILED, name + " " + detail);
            case Decoded.Ok<String>(String text) ->
                switch (InvitationText.find(text)) {
                    case Decoded.Ok<String>(String uri) -> {
                        realm = ClosedRealm.find(text);
                        yield uri;
                    }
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
