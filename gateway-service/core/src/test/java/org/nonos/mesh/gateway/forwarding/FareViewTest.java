package org.nonos.mesh.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.cell.ControlBody;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;

/** What a middle hop sees of a paid circuit tells it the fare, and nothing of the origin that a free circuit does not. */
class FareViewTest {

    private static final int ORIGINS = 10;
    private static final int GUARD = ORIGINS;
    private static final int MIDDLE = ORIGINS + 1;
    private static final int LAST = ORIGINS + 2;

    private final TestPlanes mesh = TestPlanes.withClearCells(ORIGINS + 3);

    @Test
    @Tag("slow")
    void aThousandCircuitsOfOriginsWithDifferentPursesAndOrdersLookTheSame() {
        Set<List<String>> views = views(1_000);

        assertThat(views).hasSize(1);
        assertThat(views.iterator().next())
                .filteredOn(cell -> cell.contains("FARE"))
                .hasSize(4);
    }

    @Test
    void sharesThatBeginAtFourForOneOriginAreFound() {
        mesh.tamper = (from, _, cell) -> {
            if (from.equals(mesh.ids.get(3)) && Cell.command(cell) == CellCommand.FARE) {
                cell[Cell.BODY_OFFSET + 2] = 4;
            }
            return true;
        };

        assertThat(views(ORIGINS)).hasSizeGreaterThan(1);
    }

    private Set<List<String>> views(int circuits) {
        mesh.takeFares(1 << 24);
        Random random = new Random(1);
        Set<List<String>> views = new HashSet<>();
        for (int circuit = 0; circuit < circuits; circuit++) {
            int origin = circuit % ORIGINS;
            mesh.put(
                    origin,
                    new ForwardingInput.Credit(
                            new CreditLimit(mesh.ids.get(GUARD), 0, 10_000 + random.nextInt(1 << 20), 0)));
            FareOrder order = random.nextBoolean()
                    ? FareOrder.USUAL.at(1)
                    : new FareOrder(1, 10_000 + random.nextInt(1 << 20), 1 + circuit);
            List<String> view = new ArrayList<>();
            mesh.watch = (from, to, cell) -> see(from, to, cell, view);
            new PaidStream(mesh, origin, 1 + circuit, order, GUARD, MIDDLE, LAST).download(40);
            mesh.put(origin, new ForwardingInput.DestroyOrigin(1 + circuit, "done"));
            mesh.run();
            mesh.watch = (_, _, _) -> {};
            mesh.seen.values().forEach(List::clear);
            // So that the relays admit the next circuit.
            mesh.passWithoutTicks(100);
            views.add(view);
        }
        return views;
    }

    private void see(NodeId from, NodeId to, byte[] cell, List<String> view) {
        CellCommand command = Cell.command(cell);
        if (command.ofCircuit() && List.of(from, to).contains(mesh.ids.get(MIDDLE))) {
            view.add(mesh.ids.indexOf(from) + ">" + mesh.ids.indexOf(to) + " " + command
                    + (command == CellCommand.FARE ? ControlBody.fare(cell) : ""));
        }
    }
}
