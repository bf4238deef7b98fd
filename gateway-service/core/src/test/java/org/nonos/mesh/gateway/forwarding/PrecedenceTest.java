package org.nonos.mesh.gateway.forwarding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellArena;
import org.nonos.mesh.onion.circuit.CircuitLimits;
import org.nonos.mesh.onion.circuit.CircuitTable;
import org.nonos.mesh.onion.circuit.MemoryAccount;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** One link that takes fewer cells than wait for it. */
class PrecedenceTest {

    private static final int CELLS = 28_000;

    private final CellArena arena = new CellArena(64);
    private final LinkQueue queue = new LinkQueue(arena, 64);
    private final PlaneLink link = new PlaneLink(
            new NodeId(Bytes32.ZERO),
            new CircuitTable<CircuitPort>(CircuitLimits.DEFAULT, new Random(1)).openLink(true, new byte[32]),
            new TokenBucket(1, 1, 0),
            MemoryAccount.root(),
            queue,
            new LinkCycle(0),
            new LinkPadding(new Random(1), 0),
            new FareMeter(0));

    /** Fares of the circuits, and their shares in 28ths. */
    @ParameterizedTest
    @CsvSource({
        "0 1 2 3, 7 3 6 12",
        "0 1, 7 21",
        "0 3, 7 21",
        "1 2 3, 4 8 16",
        "0 0, 14 14",
        "0 1 1 1, 7 7 7 7",
        "0 0 3, 3.5 3.5 21"
    })
    void freeCellsKeepAQuarterAndFaresShareTheRestAsOneToTwoToFour(String fares, String shares) {
        List<CircuitPort> ports = Stream.of(fares.split(" "))
                .map(fare -> port(Integer.parseInt(fare)))
                .toList();

        double[] got = carry(ports, CELLS);

        assertThat(got)
                .containsExactly(
                        Stream.of(shares.split(" "))
                                .mapToDouble(share -> Double.parseDouble(share) / 28)
                                .toArray(),
                        within(0.005));
    }

    @Test
    void nobodySavesUpTurnsWhileItIsAloneOrAway() {
        CircuitPort free = port(0);
        CircuitPort cheap = port(1);
        CircuitPort dear = port(3);
        carry(List.of(cheap), CELLS);
        carry(List.of(free), CELLS);

        assertThat(carry(List.of(free, cheap, dear), 1_000))
                .containsExactly(new double[] {0.25, 0.15, 0.6}, within(0.03));
    }

    private CircuitPort port(int fare) {
        CircuitPort port =
                new CircuitPort(link, new Circuit.Relayed(MemoryAccount.root(), 0), CircuitPort.Role.PREVIOUS);
        port.slot = link.circuits.allocate(port).orElseThrow();
        queue.add(port, arena.take(), 0);
        queue.rank(port, fare);
        queue.drop(port);
        return port;
    }

    private double[] carry(List<CircuitPort> ports, int cells) {
        double[] shares = new double[ports.size()];
        byte[][] batch = new byte[15][];
        for (int gone = 0; gone < cells; gone += batch.length) {
            for (CircuitPort port : ports) {
                while (port.waiting() < 32) {
                    queue.add(port, arena.take(), 0);
                }
            }
            assertThat(queue.take(batch, batch.length, 0)).isEqualTo(batch.length);
            for (byte[] cell : batch) {
                shares[ports.indexOf(link.circuits.get(Cell.circuitId(cell)).value())] += 1.0 / cells;
                arena.give(cell);
            }
        }
        ports.forEach(queue::drop);
        return shares;
    }
}
