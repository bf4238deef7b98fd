package org.nonos.mesh.ctl.command.network;

import java.util.concurrent.Callable;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.peer.CircuitJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.NodeNames;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.protocol.text.Plurals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the circuits that start at this node. */
@Command(
        name = "circuits",
        mixinStandardHelpOptions = true,
        description = "Lists the circuits (encrypted paths through relays) that start at this node.")
public final class CircuitsCommand implements Callable<Integer> {

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        return node.askWithNames(PeerApi.circuits(), CircuitsCommand::print);
    }

    private static void print(Page<CircuitJson> answer, NodeNames names) {
        Table circuits = new Table(
                "CIRCUIT",
                "STATE",
                "PATH",
                "BUILT IN",
                "IN",
                "OUT",
                "STREAMS",
                "POST-QUANTUM",
                "CYCLE",
                "FARE",
                "PRIVACY");
        for (CircuitJson circuit : answer.items()) {
            circuits.row(
                    circuit.handle(),
                    circuit.state(),
                    String.join(" > ", circuit.path().stream().map(names::of).toList()),
                    Sizes.seconds(circuit.buildMillis()),
                    Sizes.bytes(circuit.bytesIn()),
                    Sizes.bytes(circuit.bytesOut()),
                    String.valueOf(circuit.openStreams()),
                    String.join(
                            ", ",
                            circuit.postQuantum().stream()
                                    .map(verified -> verified ? "yes" : "no")
                                    .toList()),
                    circuit.proven() ? "proven" : "unproven",
                    fare(circuit),
                    circuit.anonymity());
        }
        circuits.print(System.out, "");
    }

    private static String fare(CircuitJson circuit) {
        int fare = circuit.fare();
        long spent = circuit.spentUnits();
        String paid = fare == 0
                ? "free"
                : fare + ", " + circuit.paidHops() + " of "
                        + Plurals.count(circuit.path().size(), "hop") + " paid";
        return spent == 0 ? paid : paid + ", " + Sizes.count(spent, "unit");
    }
}
