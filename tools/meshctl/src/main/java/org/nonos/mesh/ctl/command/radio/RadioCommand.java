package org.nonos.mesh.ctl.command.radio;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.nonos.mesh.admin.radio.AirObjectJson;
import org.nonos.mesh.admin.radio.RadioApi;
import org.nonos.mesh.admin.radio.RadioJson;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.text.Plurals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what the radio hears and says. */
@Command(
        name = "radio",
        mixinStandardHelpOptions = true,
        description =
                "Shows radio ports and their airtime, stations heard, what is being received and what is being sent.")
public final class RadioCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        return node.ask(RadioApi.show(), RadioCommand::print);
    }

    private static void print(RadioJson radio) {
        if (radio.ports().isEmpty()) {
            System.out.println("This node has no radio port. To add one, start it with mesh up --radio.");
        }
        table(
                radio.ports(),
                new Table("PORT", "AT", "HEARD", "SENT", "AIRTIME OF THE HOUR", "STATE"),
                port -> List.of(
                        port.name(),
                        port.address(),
                        String.valueOf(port.framesIn()),
                        String.valueOf(port.framesOut()),
                        port.transmits()
                                ? Durations.formatRounded(port.airtimeUsedMillis()) + " used, "
                                        + Durations.formatRounded(port.airtimeLeftMillis()) + " left"
                                : "only listens",
                        port.trouble().isEmpty() ? "works" : port.trouble()));
        table(
                radio.stations(),
                new Table("STATION", "ON", "BEACONS", "HEARD", "HEARS THIS NODE"),
                station -> List.of(
                        station.onionAddress(),
                        station.port(),
                        String.valueOf(station.beacons()),
                        Durations.formatRounded(station.heardAgoMillis()) + " ago",
                        station.hearsThisNode() ? "probably" : "no"));
        table(radio.objects(), new Table("OBJECT", "STATE"), object -> List.of(object.id(), outcome(object)));
        table(
                radio.broadcasts(),
                new Table("BROADCAST", "ON", "SYMBOLS SENT", "A LISTENER NEEDS", "ENDS IN"),
                broadcast -> List.of(
                        broadcast.what(),
                        broadcast.port(),
                        String.valueOf(broadcast.symbolsSent()),
                        String.valueOf(broadcast.symbolsNeeded()),
                        Durations.formatRounded(broadcast.leftMillis())));
    }

    private static <T> void table(List<T> items, Table table, Function<T, List<String>> row) {
        items.forEach(item -> table.row(row.apply(item).toArray(String[]::new)));
        if (!table.isEmpty()) {
            table.print(System.out, "");
            System.out.println();
        }
    }

    static String outcome(AirObjectJson object) {
        return switch (object.knownState()) {
            case RECEIVING ->
                object.kind() + " of "
                        + Sizes.bytes(object.length()) + ": " + object.symbols() + " of "
                        + Plurals.count(object.symbolsNeeded(), "symbol");
            case TAKEN -> ("received " + object.sentence() + " " + object.capsuleId()).strip();
            case REFUSED, UNKNOWN -> object.kind() + " refused: " + object.sentence();
        };
    }
}
