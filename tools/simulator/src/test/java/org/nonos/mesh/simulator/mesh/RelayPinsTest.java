package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.routing.topology.RelayPins;

@Tag("slow")
class RelayPinsTest {

    private static final int NODES = 30;

    private static List<NodeId> pinnedBy(SimulatedNode node) {
        return node.disk(Layer.ROUTING).rows(List.of(RelayPins.TABLE)).stream()
                .map(row -> NodeId.of(row.key()))
                .toList();
    }

    @Test
    void nodesPinWhomeverTheyHearOfWithinSecondsAndGetEachCertificateOnce() {
        TappedMesh.run(NODES, 0.3, PlantedFault.NONE, mesh -> {
            mesh.time.passMillis(120_000);
            mesh.population.all().forEach(SimulatedNode::measureAnew);
            mesh.population.join(Conduct.HONEST, false);
            for (int step = 0; step < 24; step++) {
                Map<SimulatedNode, List<NodeId>> heard = mesh.population.all().stream()
                        .collect(Collectors.toMap(
                                node -> node, node -> List.copyOf(node.program().records())));
                mesh.time.passMillis(5_000);
                heard.forEach((node, others) -> assertThat(others)
                        .as("%s at %d ms", node, mesh.time.nowMillis())
                        .filteredOn(other -> !pinnedBy(node).contains(other))
                        .isEmpty());
            }

            Traffic all = new Traffic();
            for (SimulatedNode node : mesh.population.all()) {
                assertThat(pinnedBy(node)).as(node.toString()).hasSize(NODES);
                all.add(node.traffic());
            }
            long needed = 2L * NODES * OnionKeyCertificate.BYTES;
            assertThat(Objects.requireNonNull(all.byKind().get("routing 17")).bytes())
                    .isBetween(needed, needed * 11 / 10);
        });
    }
}
