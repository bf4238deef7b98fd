package org.nonos.mesh.ctl;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Operator events: short signed notices to all nodes. */
@Command(
        name = "event",
        mixinStandardHelpOptions = true,
        description = "Sends a signed notice to all nodes, and lists those of others.",
        subcommands = {EventCommand.Send.class, EventCommand.Listing.class})
final class EventCommand {
    private EventCommand() {}

    @Command(
            name = "send",
            mixinStandardHelpOptions = true,
            description = "Notifies every node that is online, under this node's address. It cannot be undone.")
    static final class Send implements Callable<Integer> {
        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "TEXT", arity = "1..*", description = "one line, at most 256 bytes")
        List<String> words = new ArrayList<>();

        @Option(names = "--type", paramLabel = "TYPE", description = "what it is about (default: ${DEFAULT-VALUE})")
        String type = "notice";

        @Option(names = "--attribute", paramLabel = "NAME=VALUE", description = "for programs; up to 15 times")
        Map<String, String> attributes = new LinkedHashMap<>();

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                ObjectNode event = client.json().put("type", type).put("text", String.join(" ", words));
                attributes.forEach(event.putObject("attributes")::put);
                node.show(
                        System.out,
                        client.post("operator-events", event.toString()),
                        sent -> System.out.println(
                                "sent as " + sent.path("issuer").asString("")));
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the events that this node has sent or heard, the last to arrive first.")
    static final class Listing implements Callable<Integer> {
        @Mixin
        NodeOptions node = new NodeOptions();

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                Table events = new Table("SENT", "FROM", "TYPE", "TEXT");
                node.showAll(System.out, client, "operator-events", events, Listing::row, "This node knows no events.");
            }
            return ExitCode.OK;
        }

        private static String[] row(JsonNode event) {
            StringBuilder text = new StringBuilder(event.path("text").asString(""));
            for (Map.Entry<String, JsonNode> attribute :
                    event.path("attributes").properties()) {
                text.append(" [%s=%s]"
                        .formatted(attribute.getKey(), attribute.getValue().asString("")));
            }
            return new String[] {
                Instant.ofEpochSecond(event.path("atMillis").asLong(0) / 1_000).toString(),
                event.path("own").asBoolean(false)
                        ? "this node"
                        : Sizes.brief(event.path("issuer").asString("")),
                PeerText.plain(event.path("type").asString("")),
                PeerText.plain(text)
            };
        }
    }
}
