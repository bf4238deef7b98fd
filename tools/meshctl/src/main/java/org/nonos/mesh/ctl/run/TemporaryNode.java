package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.InvitedJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.LayerUnavailable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.ScratchFolder;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.protocol.discovery.Invitation;

/** A node with a new identity that neither relays nor stores for others. It ends with this process, even after {@code kill -9}. */
public final class TemporaryNode implements AutoCloseable {

    private static final long READY_MILLIS = 120_000;
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

    private final ScratchFolder folder;
    private final Path data;
    private final NodeProcess process;
    private final Thread shutdownHook = new Thread(this::remove);

    private TemporaryNode(ScratchFolder folder, TemporarySettings settings) throws IOException {
        this.folder = folder;
        this.data = folder.path().resolve("node");
        NodeFolder.make(data);
        Files.write(data.resolve("mesh.properties"), settings.lines());
        this.process = NodeProcess.startAttached(data, settings.arguments());
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /**
     * Returns once the node has a link.
     *
     * @param ownData the user's data folder, which need not exist
     */
    public static TemporaryNode start(Path ownData, Optional<String> invitation)
            throws IOException, InterruptedException {
        TemporarySettings settings = TemporarySettings.of(
                ownData, invitation.flatMap(uri -> Invitation.parse(uri).asOptional()));
        System.err.println(
                invitation.isPresent()
                        ? "starting a temporary node, which joins by the link's invitation; the inviting node sees this machine's IP address"
                        : "starting a temporary node, which looks for a mesh nearby");
        ScratchFolder folder = ScratchFolder.temporary();
        TemporaryNode node = null;
        try {
            node = new TemporaryNode(folder, settings);
            node.join(invitation);
            return node;
        } catch (IOException | InterruptedException | CtlFailure e) {
            if (node == null) {
                folder.close();
            } else {
                node.close();
            }
            throw e;
        }
    }

    public NodeClient connect() {
        return NodeClient.ofDataFolder(data, "");
    }

    private void join(Optional<String> invitation) throws IOException, InterruptedException {
        if (!process.awaitReady(READY_MILLIS)) {
            List<String> log = Files.readAllLines(data.resolve("node.log"));
            throw new CtlFailure(
                    ExitCode.UNREACHABLE,
                    "the temporary node did not start" + (log.isEmpty() ? "" : ": " + log.getLast()));
        }
        try (NodeClient client = connect()) {
            String otherwise = invitation.isPresent()
                    ? accept(client, invitation.get())
                    : "Ask for a link made with mesh share --invite, or start a node that is in the sender's mesh with mesh up.";
            Polling polling = new Polling();
            while (client.send(NodeApi.status()).links() == 0) {
                if (!polling.pauseWithin(JOIN_TIMEOUT)) {
                    throw new CtlFailure(
                            ExitCode.TRY_LATER,
                            "The link cannot be reached, because no other node was found. " + otherwise);
                }
            }
        }
    }

    /** Returns what to say if no link follows. Beacons may find the mesh even if the invitation has expired. */
    private static String accept(NodeClient client, String invitation) throws InterruptedException {
        try {
            InvitedJson invited = Polling.retry(
                    JOIN_TIMEOUT, LayerUnavailable.class::isInstance, () -> client.send(PeerApi.accept(invitation)));
            return "The inviting node does not answer at " + PeerText.plain(String.join(", ", invited.endpoints()))
                    + "; ask the sender to start it, and to check it with mesh doctor.";
        } catch (NodeRefusal e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Override
    public void close() {
        remove();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException e) {
            // The hook is running.
        }
    }

    private synchronized void remove() {
        try (folder) {
            process.kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            System.err.println("warning: cannot remove " + FileTrouble.sentence(e));
        }
    }
}
