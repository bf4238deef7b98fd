package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.CatalogueTables;
import org.nonos.mesh.state.receipt.ReceiptFacts;
import org.nonos.mesh.trust.fee.FeeInput;

/** Follows receipts and capsules from one state layer to the last one, in a new open mesh of five whole nodes. */
@Tag("slow")
class BroadcastTest {
    private static final int NODES = 5;
    private static final long LOOK_MILLIS = 10;

    /** For each item that has reached all nodes, how long that took. */
    private final List<Long> millis = new ArrayList<>();

    @Test
    void fiveNamedReceiptsASecondArriveWithinAQuarterOfASecondAndEarnTheirBringerFees() {
        inNewMesh(mesh -> {
            for (int i = 0; i < 100; i++) {
                attest(mesh, ReceiptKind.PUBLISHED, i);
                mesh.time.passMillis(200);
            }

            assertThat(p99(mesh, "named receipts", 100)).isLessThanOrEqualTo(250);
            List<Long> earned = new ArrayList<>();
            sender(mesh)
                    .program()
                    .fees(new FeeInput.AskStatement(
                            statement -> earned.add(statement.total().proofs())));
            mesh.time.passMillis(100);
            assertThat(earned.getFirst()).isPositive();
        });
    }

    /** A circuit has to be built first, which takes several round trips of these links. */
    @Test
    void anAnonymousReceiptWaitsOnlyForItsCircuit() {
        inNewMesh(mesh -> {
            mesh.time.passMillis(180_000);
            for (int i = 0; i < 15; i++) {
                assertThat(attest(mesh, ReceiptKind.SEEDED, i).prover()).isEmpty();
                mesh.time.passMillis(1_000);
            }

            assertThat(p99(mesh, "anonymous receipts", 15)).isLessThanOrEqualTo(1_500);
        });
    }

    @Test
    void twentyCapsulesASecondArriveWithTheirHolderWithinHalfASecond() {
        inNewMesh(mesh -> {
            for (int i = 0; i < 400; i++) {
                sender(mesh).program().state().publish("capsule-" + i, new byte[1], answer -> {
                    Bytes32 id = ((Reply.Given<CapsuleInfo>) answer)
                            .answer()
                            .manifest()
                            .capsuleId();
                    await(mesh, (state, found) -> state.ask(id, known -> found.accept(hasHolder(known))));
                });
                mesh.time.passMillis(50);
            }

            assertThat(p99(mesh, "capsules", 400)).isLessThanOrEqualTo(500);
        });
    }

    @Test
    void everyNodeKnowsAHolderOfEveryCapsuleAfterABurstOfTwoThousand() {
        inNewMesh(mesh -> {
            for (int i = 0; i < 2_000; i++) {
                sender(mesh).program().state().publish("capsule-" + i, new byte[1], _ -> {});
                mesh.time.passMillis(8);
            }

            mesh.time.passMillis(30_000);

            assertThat(mesh.population.all())
                    .map(node -> node.disk(Layer.STATE)
                            .rows(List.of(CatalogueTables.HOLDERS))
                            .size())
                    .containsOnly(2_000);
        });
    }

    private static boolean hasHolder(Reply<CapsuleInfo> known) {
        return known instanceof Reply.Given<CapsuleInfo>(CapsuleInfo info)
                && !info.holders().isEmpty();
    }

    private static void inNewMesh(Consumer<TappedMesh> test) {
        TappedMesh.run(NODES, 0, PlantedFault.NONE, test);
    }

    private static SimulatedNode sender(TappedMesh mesh) {
        return mesh.population.all().getFirst();
    }

    private ReceiptFacts attest(TappedMesh mesh, ReceiptKind kind, int number) {
        NodeProgram program = sender(mesh).program();
        long cycle = ProofCycles.ofSeconds(60).cycleAt(sender(mesh).clocks().wallMillis());
        byte[] capsule = new byte[Bytes32.LENGTH];
        capsule[0] = (byte) number;
        ReceiptFacts receipt = program.prover().issue(kind, Bytes32.of(capsule), cycle, Bytes32.ZERO);
        program.state().tell(new StateInput.Attest(receipt, _ -> true));
        await(
                mesh,
                (state, found) -> state.<Reply<ReceiptFacts>>ask(
                        ask -> new StateInput.AskReceipt(receipt.id(), ask),
                        reply -> found.accept(reply instanceof Reply.Given<ReceiptFacts>)));
        return receipt;
    }

    /** Looks at each node until it has the item, and notes when the last one has it. */
    private void await(TappedMesh mesh, BiConsumer<StateSide, Consumer<Boolean>> look) {
        long sinceMillis = mesh.time.nowMillis();
        List<SimulatedNode> lacking = new ArrayList<>(mesh.population.all());
        for (SimulatedNode node : List.copyOf(lacking)) {
            poll(mesh, node, look, () -> {
                lacking.remove(node);
                if (lacking.isEmpty()) {
                    millis.add(mesh.time.nowMillis() - sinceMillis);
                }
            });
        }
    }

    private static void poll(
            TappedMesh mesh, SimulatedNode node, BiConsumer<StateSide, Consumer<Boolean>> look, Runnable arrived) {
        mesh.time.afterMillis(
                LOOK_MILLIS,
                () -> look.accept(node.program().state(), found -> {
                    if (found) {
                        arrived.run();
                    } else {
                        poll(mesh, node, look, arrived);
                    }
                }));
    }

    private long p99(TappedMesh mesh, String what, int items) {
        mesh.time.passMillis(10_000);
        List<Long> sorted = millis.stream().sorted().toList();
        assertThat(sorted).hasSize(items);
        long p99 = sorted.get(Math.ceilDiv(99 * items, 100) - 1);
        System.out.printf("%s: median %d ms, p99 %d ms%n", what, sorted.get(items / 2), p99);
        return p99;
    }
}
