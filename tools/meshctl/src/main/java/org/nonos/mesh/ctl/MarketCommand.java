package org.nonos.mesh.ctl;

import java.util.concurrent.Callable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.JsonNode;

/** What priority costs, and where it is to be had. */
@Command(
        name = "market",
        mixinStandardHelpOptions = true,
        description = "Shows for each fare (priority class) which relays accept it, and what a gigabyte costs.")
final class MarketCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        try (NodeClient client = node.connect()) {
            node.show(System.out, client.get("market"), MarketCommand::print);
        }
        return ExitCode.OK;
    }

    private static void print(JsonNode market) {
        Table fares = new Table("FARE", "RELAYS", "WEIGHT", "MEDIAN SPEED", "ASK MORE", "1 GB OVER THREE NODES");
        for (JsonNode fare : market.path("fares")) {
            long speed = fare.path("medianBytesPerSecond").asLong(0);
            fares.row(
                    fare.path("fare").asString(""),
                    fare.path("relays").asInt(0) + " of "
                            + market.path("relays").asInt(0),
                    Math.round(100 * fare.path("weightShare").asDouble(0)) + " %",
                    speed == 0 ? "-" : Sizes.bytes(speed) + "/s",
                    fare.path("busyRelays").asString("0"),
                    cost(fare, market.path("price")));
        }
        fares.print(System.out, "");
        for (JsonNode fare : market.path("fares")) {
            String obstacle = fare.path("obstacle").asString("");
            if (!obstacle.isEmpty()) {
                System.out.println("circuits at fare " + fare.path("fare").asInt(0) + " go free now: " + obstacle);
            }
        }
        System.out.println("A fare buys priority on a busy link, and nothing on an idle one.");
    }

    private static String cost(JsonNode fare, JsonNode price) {
        String units = Sizes.count(fare.path("gigabyteUnits").asLong(0)) + " units";
        return fare.path("gigabyteAmount").isNumber()
                ? units + ", " + Sizes.count(fare.path("gigabyteAmount").asLong(0)) + " "
                        + price.path("currency").asString("") + " at this node's price"
                : units;
    }
}
