package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.simulator.mesh.TappedMesh.Circuit;

/**
 * A visitor of a hidden service names every node in turn as the rendezvous point, and ranks them by delay. It is given the exact time of
 * the host's circuit, without the noise of its own.
 */
@Tag("slow")
class HiddenHostTest {
    private static final int HOSTS = 8;
    private static final int ROUNDS = 3;

    /** Guessing gives ranks from 0 to 1, so the mean of eight has a standard deviation of 0.1 around 0.5. */
    private static final double MIN_RANK = 0.2;

    private int visits;

    @ParameterizedTest(name = "{0} nodes, {1} behind NAT")
    @CsvSource({"9, 0", "30, 0.3"})
    void hopsOutcomeAndDelaySingleOutNeitherTheHostNorItsGuard(int size, double natShare) {
        TappedMesh.run(size, natShare, PlantedFault.NONE, mesh -> {
            List<List<Circuit>> hosts = attack(mesh, HOSTS);

            assertThat(hosts)
                    .allSatisfy(circuits ->
                            assertThat(circuits).allMatch(it -> it.hops().size() == 4));
            assertThat(meanRank(hosts, HiddenHostTest::host)).isBetween(MIN_RANK, 1 - MIN_RANK);
            assertThat(meanRank(hosts, HiddenHostTest::guard)).isBetween(MIN_RANK, 1 - MIN_RANK);
            if (size >= MeshSettings.LARGE_FROM_NODES) {
                assertThat(hosts)
                        .allSatisfy(it -> assertThat(TappedMesh.secondHops(it)).hasSize(4));
                mesh.usesVanguards = false;
                assertThat(TappedMesh.secondHops(attack(mesh, 1).getFirst()))
                        .as("planted: no vanguards")
                        .hasSizeGreaterThan(10);
            }
        });
    }

    @Test
    void aPlantedShortcutToTheHostItselfIsCaught() {
        TappedMesh.run(9, 0, PlantedFault.NONE, mesh -> {
            mesh.purposeOf = (origin, request) ->
                    request.destinations().contains(origin.id()) ? CircuitPurpose.CLIENT_RENDEZVOUS : request.purpose();

            assertThat(meanRank(attack(mesh, HOSTS), HiddenHostTest::host)).isLessThan(MIN_RANK);
        });
    }

    private static NodeId host(List<Circuit> circuits) {
        return circuits.getFirst().origin().id();
    }

    private static NodeId guard(List<Circuit> circuits) {
        List<NodeId> firsts = circuits.stream().map(it -> it.hops().getFirst()).toList();
        return Collections.max(firsts, Comparator.comparingInt(first -> Collections.frequency(firsts, first)));
    }

    private static double meanRank(List<List<Circuit>> hosts, Function<List<Circuit>, NodeId> sought) {
        double mean = hosts.stream().collect(Collectors.averagingDouble(it -> rank(it, sought.apply(it))));
        System.out.printf("mean rank %.2f%n", mean);
        return mean;
    }

    /** The share of the other points that are faster. */
    private static double rank(List<Circuit> circuits, NodeId point) {
        Map<NodeId, Double> delays = circuits.stream()
                .collect(Collectors.groupingBy(it -> it.hops().getLast(), Collectors.averagingLong(Circuit::millis)));
        return delays.values().stream().filter(it -> it < delays.get(point)).count() / (delays.size() - 1.0);
    }

    /** Each host's circuits to rendezvous points. Old nodes have more links, so hosts of all ages are taken. */
    private List<List<Circuit>> attack(TappedMesh mesh, int hosts) {
        mesh.time.passMillis(600_000);
        List<SimulatedNode> nodes = mesh.population.all();
        return IntStream.range(0, hosts)
                .mapToObj(i -> visitAll(mesh, nodes.get(i * nodes.size() / hosts)))
                .toList();
    }

    private List<Circuit> visitAll(TappedMesh mesh, SimulatedNode host) {
        List<SimulatedNode> nodes = mesh.population.all();
        SimulatedNode visitor = nodes.getLast();
        ServiceAddress address = host.program()
                .services()
                .expose(new ExposedService(
                        HexFormat.of().toHexDigits((long) visits),
                        false,
                        ServiceSide.PORT,
                        ServiceSide.PORT,
                        List.of()));
        Attempts attempts = new RunResult(host.network().gossip()).visits();
        mesh.time.passMillis(30_000);
        for (int i = 0; i < ROUNDS * nodes.size(); i++) {
            SimulatedNode point = nodes.get(i % nodes.size());
            visitor.program()
                    .services()
                    .excludePoints(nodes.stream()
                            .filter(it -> it != point)
                            .map(SimulatedNode::id)
                            .collect(Collectors.toSet()));
            visitor.program().services().visit(address, "visit" + visits++, attempts.begin(visitor, mesh.time));
            mesh.time.passMillis(3_000);
        }
        mesh.time.passMillis(Attempts.DEADLINE_MILLIS);
        assertThat(attempts.count(Attempts.Outcome.SUCCEEDED)).isEqualTo((long) ROUNDS * nodes.size());
        return mesh.takeCircuits(host).stream()
                .filter(it -> it.purpose() == CircuitPurpose.SERVICE_RENDEZVOUS)
                .toList();
    }
}
