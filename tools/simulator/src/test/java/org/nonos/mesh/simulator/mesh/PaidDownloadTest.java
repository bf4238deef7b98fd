package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.routing.LentCircuit;
import org.nonos.mesh.routing.LentSet;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.trust.fee.FeeInput;
import org.nonos.mesh.trust.fee.FeeStatement;

/** Fares among five whole nodes. The payer's only path to the holder is payer, guard, neighbour, holder. */
class PaidDownloadTest {

    private static final long SEED = 1;
    private static final int CELLS = 600;
    private static final long CAP_BYTES_PER_SECOND = 600_000;

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random = new SplittableRandom(SEED);
    private final SimulatedNetwork network = new SimulatedNetwork(time, random.split(), 0);
    private final RunPlan plan = FeesCommand.plan(5, 1, 0, false, SEED);
    private final Population population = new Population(plan, time, network, random.split());
    private SimulatedNode rival;
    private SimulatedNode neighbour;
    private SimulatedNode holder;
    private SimulatedNode guard;
    private SimulatedNode payer;

    @ParameterizedTest
    @CsvSource({"0, 0.7, 0.9", "1, 0.22, 0.35"})
    @Tag("slow")
    void onANarrowLinkAFareBuysThreeQuartersAndFreeTrafficKeepsOne(int fare, double minFreeShare, double maxFreeShare) {
        inMesh(() -> {
            holder.links().get(neighbour.id()).cap(CAP_BYTES_PER_SECOND);
            List<Reader> free = Stream.of(rival, rival, guard, guard)
                    .map(node -> new Reader(node, 2 * CELLS, FareOrder.FREE))
                    .toList();
            Reader measured = new Reader(payer, CELLS, FareOrder.FREE.at(fare));

            // Until then circuits are being built, and none pays yet.
            measured.await(CELLS / 4);
            int ownBefore = measured.arrived;
            int freeBefore = arrived(free);
            measured.await(CELLS);
            double freeCells = arrived(free) - freeBefore;

            assertThat(freeCells / (freeCells + CELLS - ownBefore)).isBetween(minFreeShare, maxFreeShare);
            assertThat(measured.fare).startsWith(fare == 0 ? "free" : "fare 1");
            assertBalancesAddUp();
            assertThat(population.all())
                    .flatMap(node -> statement(node).accounts())
                    .allMatch(account -> account.uncovered() == 0);
            assertThat(statement(holder).total().seeding())
                    .as("a unit for each paid cell but the first few")
                    .isBetween(fare * (CELLS * 3L / 4), fare * 2L * CELLS);
        });
    }

    @Test
    @Tag("slow")
    void aDownloadSpendsNoMoreThanItMayAndEndsFree() {
        inMesh(() -> {
            new Reader(payer, CELLS, new FareOrder(3, 3_000, 0)).await(CELLS);

            assertBalancesAddUp();
            assertThat(statement(payer).total().spentOnCircuits()).isBetween(1L, 3_000L);
        });
    }

    private void inMesh(Runnable scenario) {
        plan.settings().cryptography().within(() -> {
            time.passMillis(population.join(5, Conduct.HONEST) + 60_000);
            rival = population.all().get(0);
            neighbour = population.all().get(1);
            holder = population.all().get(2);
            guard = population.all().get(3);
            payer = population.all().get(4);
            network.partition((a, b) -> mayLink(a, b) && mayLink(b, a));
            time.passMillis(180_000);
            scenario.run();
            return true;
        });
    }

    private boolean mayLink(SimulatedNode from, SimulatedNode to) {
        return from.equals(holder) ? to.equals(neighbour) : !(from.equals(payer) && to.equals(rival));
    }

    private void assertBalancesAddUp() {
        // Between two cycles: the open circuit pays for the cells that begin each, and the cheque follows 5 s later.
        time.passMillis(90_000);
        assertThat(population.all().stream()
                        .mapToLong(node -> statement(node).balance())
                        .sum())
                .isZero();
    }

    private FeeStatement statement(SimulatedNode node) {
        List<FeeStatement> answers = new ArrayList<>();
        node.program().fees(new FeeInput.AskStatement(answers::add));
        time.passMillis(10);
        return answers.getFirst();
    }

    private static int arrived(List<Reader> readers) {
        return readers.stream().mapToInt(reader -> reader.arrived).sum();
    }

    /** Downloads from the holder over a circuit of its own. */
    private final class Reader implements SimulatedStream.Listener {
        int arrived;
        String fare = "";

        Reader(SimulatedNode node, int cells, FareOrder order) {
            Ask<Decoded<LentSet>> lent = answer -> {
                LentCircuit circuit = answer.asOptional().orElseThrow().legs().getFirst();
                fare = circuit.fare().text();
                node.program()
                        .plane()
                        .open(circuit.handle(), Download.SERVICE, this)
                        .send(new ByteWriter().u32(cells).toArray());
                return true;
            };
            node.program()
                    .routing(new RoutingInput.AcquireSet(
                            lent, List.of(holder.id()), 1, Set.of(), order.sharedBy(random.nextLong())));
        }

        void await(int cells) {
            long deadlineMillis = time.nowMillis() + 120_000;
            while (arrived < cells && time.nowMillis() < deadlineMillis) {
                time.passMillis(10);
            }
            assertThat(arrived).isGreaterThanOrEqualTo(cells);
        }

        @Override
        public void message(byte[] message) {
            arrived++;
        }

        @Override
        public void ended(String reason) {
            // An early end shows as missing cells.
        }
    }
}
