package org.nonos.mesh.ctl.command.fees;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.fee.FareJson;
import org.nonos.mesh.admin.fee.FeeApi;
import org.nonos.mesh.admin.fee.MarketJson;
import org.nonos.mesh.admin.fee.PriceJson;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** What priority costs, and where it is to be had. */
@Command(
        name = "market",
        mixinStandardHelpOptions = true,
        description = "Shows for each fare (priority class) which relays accept it, and what a gigabyte costs.")
public final class MarketCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        return node.ask(FeeApi.market(), MarketCommand::print);
    }

    private static void print(MarketJson market) {
        Table fares = new Table("FARE", "RELAYS", "WEIGHT", "MEDIAN SPEED", "ASK MORE", "1 GB OVER THREE NODES");
        for (FareJson fare : market.fares()) {
            long speed = fare.medianBytesPerSecond();
            fares.row(
                    String.valueOf(fare.fare()),
                    fare.relays() + " of " + market.relays(),
                    Math.round(100 * fare.weightShare()) + " %",
                    speed == 0 ? "-" : Sizes.bytes(speed) + "/s",
                    String.valueOf(fare.busyRelays()),
                    cost(fare, market.price()));
        }
        fares.print(System.out, "");
        for (FareJson fare : market.fares()) {
            String obstacle = fare.obstacle();
            if (!obstacle.isEmpty()) {
                System.out.println(
                        "circuits at fare " + fare.fare() + " currently get no priority and pay nothing: " + obstacle);
            }
        }
        System.out.println("A fare buys priority on a busy link, and nothing on an idle one.");
    }

    private static String cost(FareJson fare, @Nullable PriceJson price) {
        String units = Sizes.count(fare.gigabyteUnits(), "unit");
        return fare.gigabyteAmount() != null && price != null
                ? units + ", " + Sizes.count(fare.gigabyteAmount()) + " " + price.currency() + " at this node's price"
                : units;
    }
}
