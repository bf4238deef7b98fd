package org.nonos.mesh.ctl.command.network;

import java.util.Locale;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.trust.TrustJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.LayerText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists the nodes that this node knows. */
@Command(name = "peers", mixinStandardHelpOptions = true, description = "Lists the nodes that this node knows.")
public final class PeersCommand implements Callable<Integer> {

    @Mixin
    NodeOptions listing = new NodeOptions();

    @Override
    public Integer call() {
        try (NodeClient client = listing.connect()) {
            Table peers = new Table("NODE", "LINK", "RTT", "PQ", "TRUST", "HEARD BY", "ENDPOINTS");
            listing.showAll(
                    System.out,
                    client,
                    PeerApi.list(),
                    peers,
                    PeersCommand::row,
                    "no other node is known yet; start one in the same network, or run mesh join INVITATION");
        }
        return ExitCode.OK;
    }

    private static String[] row(PeerJson peer) {
        TrustJson trust = peer.trust();
        return new String[] {
            Sizes.brief(peer.onionAddress()),
            peer.linked() ? Boolean.TRUE.equals(peer.inbound()) ? "in" : "out" : "-",
            peer.rttMillis() != null ? String.format(Locale.ROOT, "%.1f ms", peer.rttMillis()) : "-",
            Boolean.TRUE.equals(peer.postQuantum()) ? "yes" : "-",
            (trust.verdict().isEmpty() ? "unscored" : trust.verdict())
                    + String.format(Locale.ROOT, " %.2f", trust.score()),
            peer.channel(),
            String.join(" ", peer.endpoints())
        };
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Connects to a node, and waits until the connection is established.")
    int add(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", description = "The node's onion address.") String other,
            @Parameters(paramLabel = "ENDPOINT", description = "The node's network address, as HOST or HOST:PORT.")
                    String endpoint)
            throws InterruptedException {
        try (NodeClient client = node.connect()) {
            client.send(PeerApi.dial(other.strip(), endpoint));
            JoinOutcome.await(client, other.strip(), "there is no link with that node.");
        }
        return ExitCode.OK;
    }

    @Command(
            name = "drop",
            mixinStandardHelpOptions = true,
            description = "Closes the connection to a node. Either node may connect again later.")
    int drop(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", description = "The node's onion address.") String other) {
        return node.change("dropped", PeerApi.drop(other.strip()));
    }

    @Command(
            name = "ban",
            mixinStandardHelpOptions = true,
            description = "Bans a node. The ban remains in force after a restart.")
    int ban(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", description = "The node's onion address.") String other) {
        return node.change("banned", PeerApi.ban(other.strip()));
    }

    @Command(name = "unban", mixinStandardHelpOptions = true, description = "Lifts a ban.")
    int unban(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", description = "The node's onion address.") String other) {
        return node.change("unbanned", PeerApi.unban(other.strip()));
    }

    @Command(
            name = "bans",
            mixinStandardHelpOptions = true,
            description = "Lists the nodes that the operator has banned.")
    int bans(@Mixin NodeOptions node) {
        return node.ask(PeerApi.bans(), all -> all.items().forEach(ban -> System.out.println(ban.onionAddress())));
    }

    @Command(
            name = "pins",
            mixinStandardHelpOptions = true,
            description = "Lists the post-quantum keys that this node remembers for other nodes and requires when"
                    + " they connect.")
    int pins(@Mixin NodeOptions node) {
        return node.ask(PeerApi.pins(), all -> {
            Table pins = new Table("NODE", "KEY", "SOURCE", "REFUSED LINKS");
            all.items()
                    .forEach(pin -> pins.row(
                            pin.onionAddress(),
                            Sizes.brief(pin.keyHash()),
                            pin.source(),
                            Long.toString(pin.refusedLinks())));
            pins.print(System.out, "");
        });
    }

    @Command(
            name = "unpin",
            mixinStandardHelpOptions = true,
            description = "Forgets the post-quantum key of a node that went back to an earlier release.")
    int unpin(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", description = "The node's onion address.") String other) {
        return node.change("unpinned", PeerApi.unpin(other.strip()));
    }

    @Command(
            name = "beacons",
            mixinStandardHelpOptions = true,
            description = "Shows the beacons that this node has heard, and how often it sends its own.")
    int beacons(@Mixin NodeOptions node) {
        return node.ask(NodeApi.beacons(), it -> LayerText.printBeacons(it, System.out));
    }

    @Command(
            name = "gossip",
            mixinStandardHelpOptions = true,
            description = "Shows the lanes of gossip, and why each peer's items are delayed.")
    int gossip(@Mixin NodeOptions node) {
        return node.ask(NodeApi.gossip(), it -> LayerText.printGossip(it, System.out));
    }
}
