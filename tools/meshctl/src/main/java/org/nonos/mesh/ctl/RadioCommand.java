package org.nonos.mesh.ctl;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** Shows what the radio hears and says. */
@Command(
        name = "radio",
        mixinStandardHelpOptions = true,
        description =
                "Shows radio ports and their airtime, stations heard, what is being received and what is being sent.")
final class RadioCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            node.show(System.out, client.get("radio"), RadioCommand::print);
        }
        return ExitCode.OK;
    }

    private static void print(JsonNode radio) {
        if (radio.path("ports").isEmpty()) {
            System.out.println("This node has no radio port; mesh up --radio gives it one.");
        }
        table(
                radio.path("ports"),
                new Table("PORT", "AT", "HEARD", "SENT", "AIRTIME OF THE HOUR", "STATE"),
                port -> List.of(
                        text(port, "name"),
                        text(port, "address"),
                        text(port, "framesIn"),
                        text(port, "framesOut"),
                        port.path("transmits").asBoolean(false)
                                ? span(port, "airtimeUsedMillis") + " used, " + span(port, "airtimeLeftMillis")
                                        + " left"
                                : "only listens",
                        text(port, "trouble").isEmpty() ? "works" : text(port, "trouble")));
        table(
                radio.path("stations"),
                new Table("STATION", "ON", "BEACONS", "HEARD", "HEARS THIS NODE"),
                station -> List.of(
                        text(station, "onionAddress"),
                        text(station, "port"),
                        text(station, "beacons"),
                        span(station, "heardAgoMillis") + " ago",
                        station.path("hearsThisNode").asBoolean(false) ? "probably" : "no"));
        table(
                radio.path("objects"),
                new Table("OBJECT", "STATE"),
                object -> List.of(text(object, "id"), outcome(object)));
        table(
                radio.path("broadcasts"),
                new Table("BROADCAST", "ON", "SYMBOLS SENT", "A LISTENER NEEDS", "ENDS IN"),
                broadcast -> List.of(
                        text(broadcast, "what"),
                        text(broadcast, "port"),
                        text(broadcast, "symbolsSent"),
                        text(broadcast, "symbolsNeeded"),
                        span(broadcast, "leftMillis")));
    }

    private static void table(JsonNode items, Table table, Function<JsonNode, List<String>> row) {
        items.forEach(item -> table.row(row.apply(item).toArray(String[]::new)));
        if (!table.isEmpty()) {
            table.print(System.out, "");
            System.out.println();
        }
    }

    static String outcome(JsonNode object) {
        return switch (text(object, "state")) {
            case "receiving" ->
                text(object, "kind") + " of "
                        + Sizes.bytes(object.path("length").asLong(0)) + ": " + text(object, "symbols") + " of "
                        + text(object, "symbolsNeeded") + " symbols";
            case "taken" -> ("received " + text(object, "sentence") + " " + text(object, "capsuleId")).strip();
            default -> text(object, "kind") + " refused: " + text(object, "sentence");
        };
    }

    static String text(JsonNode item, String field) {
        return item.path(field).asString("");
    }

    static String span(JsonNode item, String millisField) {
        long seconds = Math.ceilDiv(item.path(millisField).asLong(0), 1_000);
        return seconds < 600 ? seconds + " s" : seconds < 10_800 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }
}
