package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;

@Tag("slow")
class WrongCycleTest {

    @ParameterizedTest
    @ValueSource(ints = {30, 120})
    void rootsAgreeAgainOnceTheCycleLengthIsCorrected(int wrongSeconds) {
        TappedMesh.run(3, 0, PlantedFault.NONE, mesh -> {
            List<SimulatedNode> nodes = mesh.population.all();
            SimulatedNode right = nodes.getFirst();
            SimulatedNode wrong = nodes.getLast();
            List<Bytes32> capsules = new ArrayList<>();
            nodes.forEach(node -> publish(node, "before", capsules));
            mesh.time.passMillis(60_000);

            wrong.kill();
            wrong.start(mesh.population.settings().with(ProofCycles.ofSeconds(wrongSeconds)));
            mesh.time.passMillis(10_000);
            publish(wrong, "meanwhile", capsules);
            publish(right, "meanwhile", capsules);
            mesh.time.passMillis(300_000);
            assertThat(roots(mesh)).hasSize(2);

            wrong.kill();
            wrong.start(mesh.population.settings());
            mesh.time.passMillis(30_000);
            assertThat(roots(mesh)).hasSize(1);

            List<PartitionWork> fetches = capsules.stream()
                    .flatMap(capsule -> nodes.stream()
                            .filter(node -> !node.content().isWhole(capsule))
                            .map(node -> PartitionWork.fetch(node, capsule, false)))
                    .toList();
            publish(wrong, "afterwards", capsules);
            mesh.time.passMillis(200_000);
            assertThat(fetches)
                    .hasSize(10)
                    .allSatisfy(it -> assertThat(it.isDone()).as(it.problem()).isTrue());
            assertThat(roots(mesh)).hasSize(1);
        });
    }

    private static void publish(SimulatedNode node, String name, List<Bytes32> capsules) {
        node.program().state().publish(name, new byte[100], answer -> {
            if (answer instanceof Reply.Given<CapsuleInfo>(CapsuleInfo info)) {
                capsules.add(info.manifest().capsuleId());
            }
        });
    }

    private static Set<List<Bytes32>> roots(TappedMesh mesh) {
        Set<List<Bytes32>> roots = new HashSet<>();
        mesh.population
                .all()
                .forEach(node -> node.program()
                        .state()
                        .ask(
                                StateInput.AskRoots::new,
                                it -> roots.add(List.of(
                                        it.roots().manifests(), it.roots().receipts()))));
        mesh.time.passMillis(10);
        return roots;
    }
}
