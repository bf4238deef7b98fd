package org.nonos.mesh.ctl;

import java.util.Locale;
import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Lists the nodes that this node knows. */
@Command(name = "peers", mixinStandardHelpOptions = true, description = "Lists the nodes that this node knows.")
final class PeersCommand implements Callable<Integer> {

    @Mixin
    NodeOptions listing = new NodeOptions();

    @Override
    public Integer call() {
        try (NodeClient client = listing.connect()) {
            Table peers = new Table("NODE", "LINK", "RTT", "PQ", "TRUST", "HEARD BY", "ENDPOINTS");
            listing.showAll(
                    System.out,
                    client,
                    "peers",
                    peers,
                    PeersCommand::row,
                    "no other node is known yet; start one in the same network, or: mesh join INVITATION");
        }
        return ExitCode.OK;
    }

    private static String[] row(JsonNode peer) {
        JsonNode trust = peer.path("trust");
        return new String[] {
            Sizes.brief(peer.path("onionAddress").asString("")),
            peer.path("linked").asBoolean(false) ? peer.path("inbound").asBoolean(false) ? "in" : "out" : "-",
            peer.path("rttMillis").isNumber()
                    ? String.format(
                            Locale.ROOT, "%.1f ms", peer.path("rttMillis").asDouble(0))
                    : "-",
            peer.path("postQuantum").asBoolean(false) ? "yes" : "-",
            trust.path("verdict").asString("unscored")
                    + String.format(Locale.ROOT, " %.2f", trust.path("score").asDouble(0)),
            peer.path("channel").asString(""),
            String.join(
                    " ",
                    peer.path("endpoints")
                            .valueStream()
                            .map(e -> e.asString(""))
                            .toList())
        };
    }

    @Command(name = "add", mixinStandardHelpOptions = true, description = "Dials a node, and waits for the link.")
    int add(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "NODE", description = "its onion address") String other,
            @Parameters(paramLabel = "ENDPOINT", description = "HOST or HOST:PORT") String endpoint)
            throws InterruptedException {
        try (NodeClient client = node.connect()) {
            client.put(link(other), client.json().put("endpoint", endpoint).toString());
            JoinOutcome.await(client, client.json().put("link", link(other)), "no link.");
        }
        return ExitCode.OK;
    }

    @Command(name = "drop", mixinStandardHelpOptions = true, description = "Closes a link; either node may dial again.")
    int drop(
            @Mixin NodeOptions node, @Parameters(paramLabel = "NODE", description = "its onion address") String other) {
        return node.change("dropped", client -> client.delete(link(other)));
    }

    @Command(name = "ban", mixinStandardHelpOptions = true, description = "Bans a node, even across restarts.")
    int ban(@Mixin NodeOptions node, @Parameters(paramLabel = "NODE", description = "its onion address") String other) {
        return node.change("banned", client -> client.put("bans/" + NodeClient.encode(other.strip()), "{}"));
    }

    @Command(name = "unban", mixinStandardHelpOptions = true, description = "Lifts a ban.")
    int unban(
            @Mixin NodeOptions node, @Parameters(paramLabel = "NODE", description = "its onion address") String other) {
        return node.change("unbanned", client -> client.delete("bans/" + NodeClient.encode(other.strip())));
    }

    @Command(
            name = "bans",
            mixinStandardHelpOptions = true,
            description = "Lists the nodes that the operator has banned.")
    int bans(@Mixin NodeOptions node) {
        try (NodeClient client = node.connect()) {
            node.show(
                    System.out,
                    client.get("bans"),
                    all -> all.findValuesAsString("onionAddress").forEach(System.out::println));
        }
        return ExitCode.OK;
    }

    private static String link(String other) {
        return "peers/" + NodeClient.encode(other.strip()) + "/link";
    }
}
