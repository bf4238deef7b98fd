package org.nonos.mesh.ctl.command.network;

import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.BanJson;
import org.nonos.mesh.admin.peer.MemberJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.trust.TrustJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.NodeRefusal;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.LayerText;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the nodes that this node knows. */
@Command(name = "peers", mixinStandardHelpOptions = true, description = "Lists the nodes that this node knows.")
public final class PeersCommand implements Callable<Integer> {

    private static final String NODE = "The node's onion address, or what mesh peers shows for it.";

    @Mixin
    NodeOptions listing = new NodeOptions();

    @Override
    public Integer call() {
        try (NodeClient client = listing.connect()) {
            Table peers = new Table("NODE", "LINK", "RTT", "PQ", "TRUST", "HEARD BY", "ENDPOINTS");
            NodeNames names = new NodeNames(client);
            Set<String> banned = listing.json ? Set.of() : banned(client);
            listing.showAll(
                    System.out,
                    client,
                    PeerApi.list(),
                    peers,
                    it -> row(it, names, banned.contains(it.onionAddress())),
                    "no other node is known yet; start one in the same network, or run mesh join INVITATION");
            if (!listing.json) {
                mentionAbsent(client, names);
            }
        }
        return ExitCode.OK;
    }

    /** The table forgets a node some minutes after it has gone. The note goes to the error stream, so that scripts read only the table. */
    private static void mentionAbsent(NodeClient client, NodeNames names) {
        try {
            client.list(PeerApi.members())
                    .filter(it -> Set.of("missing", "stopped").contains(it.state()))
                    .forEach(it -> System.err.println("member " + names.of(it.onionAddress()) + " has been "
                            + it.state() + " since " + since(it) + ". " + it.sentence()));
        } catch (NodeRefusal e) {
            // A node that refuses to list its members can still list its peers.
        }
    }

    private static String since(MemberJson member) {
        return Instant.ofEpochSecond(member.sinceMillis() / 1_000).toString();
    }

    /** A node that refuses to list its bans can still list its peers. */
    private static Set<String> banned(NodeClient client) {
        try {
            return client.send(PeerApi.bans()).items().stream()
                    .map(BanJson::onionAddress)
                    .collect(Collectors.toSet());
        } catch (NodeRefusal e) {
            return Set.of();
        }
    }

    private static String[] row(PeerJson peer, NodeNames names, boolean banned) {
        TrustJson trust = peer.trust();
        return new String[] {
            names.of(peer.onionAddress()),
            peer.linked() ? Boolean.TRUE.equals(peer.inbound()) ? "in" : "out" : banned ? "banned" : "-",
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
            @Parameters(paramLabel = "NODE", description = NODE) String other,
            @Parameters(paramLabel = "ENDPOINT", description = "The node's network address, as HOST or HOST:PORT.")
                    String endpoint)
            throws InterruptedException {
        try (NodeClient client = node.connect()) {
            String address = new NodeNames(client).address(other);
            client.send(PeerApi.dial(address, endpoint));
            JoinOutcome.await(client, address, "there is no link with that node.");
        }
        return ExitCode.OK;
    }

    @Command(
            name = "members",
            mixinStandardHelpOptions = true,
            description = "Lists the members, and says for each whether it is linked, since when and why.")
    int members(@Mixin NodeOptions node) {
        try (NodeClient client = node.connect()) {
            NodeNames names = new NodeNames(client);
            node.showAll(
                    System.out,
                    client,
                    PeerApi.members(),
                    new Table("NODE", "STATE", "SINCE", "VERSION", "WHY"),
                    it -> new String[] {
                        names.of(it.onionAddress()),
                        it.state(),
                        since(it),
                        it.version().isEmpty() ? "-" : it.version(),
                        it.sentence()
                    },
                    "this node has no members; a node becomes one in a closed mesh, by mesh peers name, or by an invitation");
        }
        return ExitCode.OK;
    }

    @Command(
            name = "retire",
            mixinStandardHelpOptions = true,
            description =
                    "Retires a member, so that this node no longer reports it as missing. Its next link ends the retirement.")
    int retire(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", description = NODE) String other,
            @Option(names = "--undo", description = "Expect the member again.") boolean undo) {
        return undo
                ? node.changeNode("expected again", other, PeerApi::reinstate)
                : node.changeNode("retired", other, PeerApi::retire);
    }

    @Command(
            name = "drop",
            mixinStandardHelpOptions = true,
            description = "Closes the connection to a node. Either node may connect again later.")
    int drop(@Mixin NodeOptions node, @Parameters(paramLabel = "NODE", description = NODE) String other) {
        return node.changeNode("dropped", other, PeerApi::drop);
    }

    @Command(
            name = "ban",
            mixinStandardHelpOptions = true,
            description =
                    "Bans a node, which is then neither connected nor used as a relay or a holder. The ban remains in force after a restart.")
    int ban(@Mixin NodeOptions node, @Parameters(paramLabel = "NODE", description = NODE) String other) {
        return node.changeNode("banned", other, PeerApi::ban);
    }

    @Command(name = "unban", mixinStandardHelpOptions = true, description = "Lifts a ban.")
    int unban(@Mixin NodeOptions node, @Parameters(paramLabel = "NODE", description = NODE) String other) {
        return node.changeNode("unbanned", other, PeerApi::unban);
    }

    @Command(
            name = "bans",
            mixinStandardHelpOptions = true,
            description = "Lists the nodes that the operator has banned.")
    int bans(@Mixin NodeOptions node) {
        return node.askWithNames(
                PeerApi.bans(),
                (all, names) -> all.items().forEach(ban -> System.out.println(names.orAddress(ban.onionAddress()))));
    }

    @Command(
            name = "name",
            mixinStandardHelpOptions = true,
            description =
                    "Gives a node a name, which this node's page and commands then show. No other node learns it.")
    int name(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", description = NODE) String other,
            @Parameters(paramLabel = "NAME", description = "The new name, of up to 32 characters.") String name) {
        return node.changeNode("named", other, it -> PeerApi.name(it, name));
    }

    @Command(name = "unname", mixinStandardHelpOptions = true, description = "Removes a node's name.")
    int unname(@Mixin NodeOptions node, @Parameters(paramLabel = "NODE", description = NODE) String other) {
        return node.changeNode("removed", other, PeerApi::unname);
    }

    @Command(
            name = "names",
            mixinStandardHelpOptions = true,
            description = "Lists the named nodes with their addresses.")
    int names(@Mixin NodeOptions node) {
        return node.ask(PeerApi.names(), all -> {
            Table names = new Table("NAME", "NODE");
            all.items().forEach(it -> names.row(PeerText.plain(it.name()), it.onionAddress()));
            names.print(System.out, "");
        });
    }

    @Command(
            name = "pins",
            mixinStandardHelpOptions = true,
            description = "Lists the post-quantum keys that this node remembers for other nodes and requires when"
                    + " they connect.")
    int pins(@Mixin NodeOptions node) {
        return node.askWithNames(PeerApi.pins(), (all, names) -> {
            Table pins = new Table("NODE", "KEY", "SOURCE", "REFUSED LINKS");
            all.items()
                    .forEach(pin -> pins.row(
                            names.orAddress(pin.onionAddress()),
                            Sizes.brief(pin.keyHash()),
                            pin.source(),
                            Long.toString(pin.refusedLinks())));
            pins.print(System.out, "");
        });
    }

    @Command(
            name = "unpin",
            mixinStandardHelpOptions = true,
            description = "Forgets the post-quantum key of a node, which may then connect and relay with another one.")
    int unpin(@Mixin NodeOptions node, @Parameters(paramLabel = "NODE", description = NODE) String other) {
        return node.changeNode("unpinned", other, PeerApi::unpin);
    }

    @Command(
            name = "beacons",
            mixinStandardHelpOptions = true,
            description = "Shows the beacons that this node has heard, and how often it sends its own.")
    int beacons(@Mixin NodeOptions node) {
        return node.askWithNames(NodeApi.beacons(), (it, names) -> LayerText.printBeacons(it, names, System.out));
    }

    @Command(
            name = "gossip",
            mixinStandardHelpOptions = true,
            description = "Shows the lanes of gossip, and why each peer's items are delayed.")
    int gossip(@Mixin NodeOptions node) {
        return node.askWithNames(NodeApi.gossip(), (it, names) -> LayerText.printGossip(it, names, System.out));
    }
}
