package org.nonos.mesh.ctl.command.network;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.event.NewOperatorEventJson;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Operator events: short signed notices to all nodes. */
@Command(
        name = "event",
        mixinStandardHelpOptions = true,
        description = "Sends signed notices to all nodes, and lists the notices of other nodes.",
        subcommands = {EventCommand.Send.class, EventCommand.Listing.class})
public final class EventCommand {
    private EventCommand() {}

    @Command(
            name = "send",
            mixinStandardHelpOptions = true,
            description = "Sends a public notice, signed by this node, to every node. This cannot be undone.")
    static final class Send implements Callable<Integer> {
        @Mixin
        NodeOptions node = new NodeOptions();

        @Parameters(paramLabel = "TEXT", arity = "1..*", description = "The notice, as one line of at most 256 bytes.")
        List<String> words = new ArrayList<>();

        @Option(
                names = "--type",
                paramLabel = "TYPE",
                description = "The category of the notice (default: ${DEFAULT-VALUE}).")
        String type = "notice";

        @Option(
                names = "--attribute",
                paramLabel = "NAME=VALUE",
                description = "Add a named value for programs to read. May be given up to 15 times.")
        Map<String, String> attributes = new LinkedHashMap<>();

        @Override
        public Integer call() {
            NewOperatorEventJson event = new NewOperatorEventJson(
                    type, String.join(" ", words), new LinkedHashMap<String, @Nullable String>(attributes));
            return node.ask(EventApi.send(event), sent -> System.out.println("sent as " + sent.issuer()));
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "Lists the events that this node has sent or received, most recently received first.")
    static final class Listing implements Callable<Integer> {
        @Mixin
        NodeOptions node = new NodeOptions();

        @Override
        public Integer call() {
            try (NodeClient client = node.connect()) {
                NodeNames names = new NodeNames(client);
                Table events = new Table("SENT", "FROM", "TYPE", "TEXT");
                node.showAll(
                        System.out,
                        client,
                        EventApi.operatorEvents(),
                        events,
                        it -> row(it, names),
                        "This node knows no events.");
            }
            return ExitCode.OK;
        }

        private static String[] row(OperatorEventJson event, NodeNames names) {
            StringBuilder text = new StringBuilder(event.text());
            event.attributes().forEach((name, value) -> text.append(" [%s=%s]".formatted(name, value)));
            return new String[] {
                Instant.ofEpochSecond(event.atMillis() / 1_000).toString(),
                event.own() ? "this node" : names.of(event.issuer()),
                PeerText.plain(event.type()),
                PeerText.plain(text)
            };
        }
    }
}
