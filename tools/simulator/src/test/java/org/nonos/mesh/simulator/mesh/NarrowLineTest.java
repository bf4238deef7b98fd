package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.LegInfo;
import org.nonos.mesh.state.api.LegState;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;

/**
 * Whole nodes, of which one has a very slow line. Copies are the bytes of all cells on that line during the fetch, with their TLS and packet
 * headers, divided by the content's size. Whole shards alone make 1.22 copies of 300 kB, and 1.17 of 500 kB or 1 MB.
 */
@Tag("slow")
class NarrowLineTest {

    enum Side {
        READER,
        HOLDER
    }

    @ParameterizedTest
    @CsvSource({
        // nodes, slow side, kbit/s, round trip of each link, kB, whether the sender's socket is short, most copies
        "2, READER, 64, 60, 300, true, 1.40",
        "2, HOLDER, 128, 600, 500, true, 1.30",
        "5, READER, 64, 60, 1000, true, 1.30",
        "5, HOLDER, 64, 60, 1000, true, 1.40",
        "5, READER, 128, 600, 500, true, 1.30",
        "5, HOLDER, 128, 600, 500, true, 1.40",
        "5, READER, 64, 60, 1000, false, 1.30",
        "5, HOLDER, 64, 60, 1000, false, 1.40"
    })
    void aFetchLosesNoLegAndAsksForNothingTwice(
            int nodes,
            Side side,
            int kilobits,
            int roundTripMillis,
            int kilobytes,
            boolean shortSocket,
            double maxCopies) {
        TappedMesh.run(nodes, 0, PlantedFault.NONE, mesh -> {
            SimulatedNode holder = mesh.population.all().getFirst();
            SimulatedNode reader = mesh.population.all().getLast();
            Bytes32 capsule = mesh.publish(holder, 1_000 * kilobytes);
            mesh.time.passMillis(120_000);
            holder.network().fixDelay(500L * roundTripMillis);
            NarrowLine line = new NarrowLine(
                    mesh.time, kilobits, shortSocket ? NarrowLine.SHORT_SOCKET_BYTES : NarrowLine.LONG_SOCKET_BYTES);
            narrow(side, mesh, line);

            long millis = mesh.fetch(reader, capsule, 1_200_000);

            double copies = line.cellBytes() / (1_000.0 * kilobytes);
            double withOthers = line.carriedBytes() / (1_000.0 * kilobytes);
            TransferInfo transfer = mesh.transfer(reader);
            System.out.printf(
                    "%d nodes, %s at %d kbit/s, %d ms, %d kB: %.3f copies, %.3f with all other traffic, %d ms%n",
                    nodes, side, kilobits, roundTripMillis, kilobytes, copies, withOthers, millis);
            assertThat(transfer.state()).isEqualTo(TransferState.DONE);
            assertThat(transfer.legs())
                    .filteredOn(leg -> !leg.path().isEmpty())
                    .noneMatch(leg -> leg.state() == LegState.LOST);
            assertThat(transfer.legs().stream().mapToInt(LegInfo::shards).sum())
                    .isEqualTo(Math.ceilDiv(1_000 * kilobytes, ShardLayout.CHUNK_BYTES));
            assertThat(copies).isBetween(1.0, maxCopies);
        });
    }

    @Test
    void aSlowReaderCompletesInASwarm() {
        TappedMesh.run(5, 0, PlantedFault.NONE, mesh -> {
            List<SimulatedNode> nodes = mesh.population.all();
            Bytes32 capsule = mesh.publish(nodes.getFirst(), 1_500_000);
            mesh.time.passMillis(60_000);
            NarrowLine line = new NarrowLine(mesh.time, 64, NarrowLine.SHORT_SOCKET_BYTES);
            narrow(Side.READER, mesh, line);

            nodes.subList(1, 5).forEach(node -> node.program().state().fetch(capsule, _ -> {}));
            int seconds = 0;
            for (;
                    seconds < 1_500
                            && !nodes.stream().allMatch(node -> node.content().isWhole(capsule));
                    seconds++) {
                mesh.time.passMillis(1_000);
            }

            System.out.printf("a slow reader in a swarm: %.2f copies, %d s%n", line.cellBytes() / 1.5e6, seconds);
            assertThat(nodes).allMatch(node -> node.content().isWhole(capsule));
        });
    }

    /** The first node holds, and the last one reads. */
    private static void narrow(Side side, TappedMesh mesh, NarrowLine line) {
        SimulatedNode reader = mesh.population.all().getLast();
        if (side == Side.READER) {
            reader.links()
                    .values()
                    .forEach(link -> link.to().links().get(reader.id()).passThrough(line));
        } else {
            mesh.population.all().getFirst().links().values().forEach(link -> link.passThrough(line));
        }
    }
}
