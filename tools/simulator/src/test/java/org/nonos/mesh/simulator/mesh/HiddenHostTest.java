package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.RadiusRule;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.simulation.VirtualTime;

/**
 * Whole nodes on links of 5 to 85 ms. A visitor names every node in turn as the rendezvous point, and times the host's part: a
 * circuit to the point, a stream on it, and one answer.
 */
@Tag("slow")
class HiddenHostTest {

    private static final long SEED = 34;
    private static final int HOSTS = 9;
    private static final int VISITS = 8;

    private final VirtualTime time = new VirtualTime();

    private record Visit(List<NodeId> hops, long millis) {}

    @ParameterizedTest(name = "{0} nodes, {1} behind NAT, seed " + SEED)
    @CsvSource({"9, 0", "30, 0.3"})
    void hopsOutcomeAndDelaySingleOutNeitherTheHostNorItsGuard(int size, double natShare) {
        Cryptography.STAND_IN.within(() -> {
            List<SimulatedNode> nodes = mesh(size, natShare);
            List<Double> ofHosts = new ArrayList<>();
            List<Double> ofGuards = new ArrayList<>();
            int fastest = 0;
            for (SimulatedNode host : nodes.subList(0, HOSTS)) {
                Map<NodeId, List<Visit>> visits = visitAll(host, nodes);
                assertThat(visits.values())
                        .allSatisfy(atPoint -> assertThat(atPoint)
                                .hasSize(VISITS)
                                .allSatisfy(visit -> assertThat(visit.hops()).hasSize(4)));
                List<Visit> all = visits.values().stream().flatMap(List::stream).toList();
                ofHosts.add(meanMillis(visits.get(host.id())) / meanMillis(all));
                ofGuards.add(meanMillis(visits.get(guard(all))) / meanMillis(all));
                NodeId guess = Collections.min(
                        visits.keySet(), Comparator.comparingDouble(point -> meanMillis(visits.get(point))));
                fastest += guess.equals(host.id()) ? 1 : 0;
            }
            assertThat(fastest).as("hosts that are their own fastest point").isLessThanOrEqualTo(HOSTS / 3);
            assertUsual(ofHosts);
            assertUsual(ofGuards);
            return nodes;
        });
    }

    /** One hop less would make it 2/3, a circuit that stands ready 4/9, and no circuit 0. */
    private static void assertUsual(List<Double> relativeDelays) {
        assertThat(relativeDelays).allSatisfy(delay -> assertThat(delay).isBetween(0.7, 1.4));
        assertThat(relativeDelays.stream()
                        .mapToDouble(Double::doubleValue)
                        .average()
                        .orElseThrow())
                .isBetween(0.9, 1.1);
    }

    private static double meanMillis(List<Visit> visits) {
        return visits.stream().mapToLong(Visit::millis).average().orElseThrow();
    }

    private static NodeId guard(List<Visit> visits) {
        List<NodeId> firsts =
                visits.stream().map(visit -> visit.hops().getFirst()).toList();
        return Collections.max(firsts, Comparator.comparingInt(first -> Collections.frequency(firsts, first)));
    }

    private List<SimulatedNode> mesh(int size, double natShare) {
        SplittableRandom random = new SplittableRandom(SEED);
        MeshSettings settings = new MeshSettings(
                ProofCycles.ofSeconds(60), 0, PlantedFault.NONE, Cryptography.STAND_IN, RadiusRule.ALWAYS_ZERO, 4_096);
        RunPlan plan = new RunPlan(size, 0, SEED, natShare, 0, 0, settings, new Scenario(List.of()));
        Population population =
                new Population(plan, time, new SimulatedNetwork(time, random.split(), 0), random.split());
        time.passMillis(population.join(size, Conduct.HONEST) + 600_000);
        return population.all();
    }

    /** Those that succeeded, by point. */
    private Map<NodeId, List<Visit>> visitAll(SimulatedNode host, List<SimulatedNode> points) {
        Map<NodeId, List<Visit>> visits = new LinkedHashMap<>();
        for (int round = 0; round < VISITS; round++) {
            for (SimulatedNode point : points) {
                visit(host, point.id(), visits.computeIfAbsent(point.id(), _ -> new ArrayList<>())::add);
                time.passMillis(250);
            }
        }
        time.passMillis(15_000);
        return visits;
    }

    private void visit(SimulatedNode host, NodeId point, Consumer<Visit> done) {
        long fromMillis = time.nowMillis();
        Ask<Decoded<LentSet>> lent = answer -> {
            answer.asOptional()
                    .map(set -> set.legs().getFirst())
                    .ifPresent(circuit -> ask(
                            host,
                            circuit,
                            () -> done.accept(new Visit(circuit.path().hops(), time.nowMillis() - fromMillis))));
            return true;
        };
        host.program()
                .routing(new RoutingInput.AcquireSet(
                        lent, List.of(point), 1, Set.of(), FareOrder.USUAL, CircuitPurpose.SERVICE_RENDEZVOUS));
    }

    private static void ask(SimulatedNode host, LentCircuit circuit, Runnable answered) {
        SimulatedStream.Listener listener = new SimulatedStream.Listener() {
            @Override
            public void message(byte[] message) {
                answered.run();
                host.program().routing(new RoutingInput.Release(circuit.handle(), CircuitOutcome.SPENT));
            }

            @Override
            public void ended(String reason) {
                // Without an answer the visit is missing from the count.
            }
        };
        host.program()
                .plane()
                .open(circuit.handle(), Download.SERVICE, listener)
                .send(new ByteWriter().u32(1).toArray());
    }
}
