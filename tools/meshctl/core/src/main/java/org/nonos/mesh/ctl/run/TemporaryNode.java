package org.nonos.mesh.ctl.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.install.ScratchFolder;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.zone.ZoneLink;

/** A node with a new identity that neither relays nor stores for others. It ends with this process, even after {@code kill -9}. */
public final class TemporaryNode implements AutoCloseable {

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
     * @param link whose addresses it dials
     * @param consent is given a clause on what that reveals, and throws to refuse it
     */
    public static TemporaryNode start(OwnNode own, Optional<ZoneLink> link, Consumer<String> consent)
            throws IOException, InterruptedException {
        FolderSettings usual = FolderSettings.of(own.data());
        TemporarySettings settings = TemporarySettings.of(usual, link, !own.isStopped());
        List<Endpoint> endpoints = link.map(ZoneLink::endpoints).orElse(List.of());
        if (endpoints.isEmpty()) {
            System.err.println("starting a temporary node, which looks for a mesh nearby");
        } else {
            consent.accept(
                    usual.isHidden()
                            ? "the link's onion address through your overlay, under a throwaway identity"
                            : MeshEntry.describe(endpoints)
                                    + " under a throwaway identity; the link's maker and that mesh can see this machine's IP address");
        }
        ScratchFolder folder = ScratchFolder.temporary();
        TemporaryNode node = null;
        try {
            node = new TemporaryNode(folder, settings);
            node.process.requireReady("the temporary node");
            try (NodeClient client = node.connect()) {
                new MeshEntry(client, settings.looksNearby()).enter(link);
            }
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
