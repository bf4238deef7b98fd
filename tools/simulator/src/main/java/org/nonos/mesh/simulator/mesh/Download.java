package org.nonos.mesh.simulator.mesh;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingInput;

/** So many cells over one ordinary circuit. It stands for a fetch where only the cells count, and spares coding and hashing them. */
final class Download implements SimulatedStream.Listener {

    static final String SERVICE = "download";

    /** Until the plane has told routing of the circuit's last cells. */
    private static final long REPORT_MICROS = 11_000_000;

    private final SimulatedNode node;
    private final int cells;
    private final LentCircuit circuit;
    private final Consumer<Outcome> done;
    private final SimulatedStream stream;
    private final long unitsBefore;
    private int arrived;

    /**
     * @param fare at which the circuit was built
     * @param paidShare of what its cells cost over all hops at that fare
     */
    record Outcome(int fare, double paidShare) {}

    private Download(SimulatedNode node, int cells, LentCircuit circuit, long unitsBefore, Consumer<Outcome> done) {
        this.node = node;
        this.cells = cells;
        this.circuit = circuit;
        this.unitsBefore = unitsBefore;
        this.done = done;
        this.stream = node.program().plane().open(circuit.handle(), SERVICE, this);
    }

    /** @param done hears nothing of one that finds no circuit, or breaks */
    static void begin(SimulatedNode node, NodeId from, int cells, FareOrder fare, Consumer<Outcome> done) {
        Ask<Decoded<LentSet>> lent = answer -> {
            answer.asOptional()
                    .map(set -> set.legs().getFirst())
                    .ifPresent(circuit -> spent(
                            node,
                            circuit,
                            before -> new Download(node, cells, circuit, before, done)
                                    .stream.send(new ByteWriter().u32(cells).toArray())));
            return true;
        };
        node.program().routing(new RoutingInput.AcquireSet(lent, List.of(from), 1, Set.of(), fare));
    }

    private static void spent(SimulatedNode node, LentCircuit circuit, LongConsumer units) {
        node.program().routing(new RoutingInput.Describe(view -> {
            view.circuits().stream()
                    .filter(it -> it.handle() == circuit.handle())
                    .forEach(it -> units.accept(it.spentUnits()));
            return true;
        }));
    }

    @Override
    public void message(byte[] message) {
        if (++arrived == cells) {
            stream.finish();
        }
    }

    @Override
    public void ended(String reason) {
        node.after(REPORT_MICROS, () -> {
            if (arrived == cells) {
                spent(node, circuit, this::report);
            }
            node.program().routing(new RoutingInput.Release(circuit.handle(), CircuitOutcome.WORKED));
        });
    }

    private void report(long units) {
        int fare = circuit.fare().order().fare();
        double due = (double) cells * circuit.path().hops().size() * Fares.units(fare);
        done.accept(new Outcome(fare, fare == 0 ? 0 : (units - unitsBefore) / due));
    }

    /** The far end. */
    static SimulatedStream.Listener serve(NodeProgram program, long stream) {
        return new SimulatedStream.Listener() {
            @Override
            public void message(byte[] message) {
                program.plane().with(stream).ifPresent(it -> it.sendCells((int) new ByteReader(message).u32()));
            }

            @Override
            public void ended(String reason) {
                // Nothing is kept for it.
            }
        };
    }
}
