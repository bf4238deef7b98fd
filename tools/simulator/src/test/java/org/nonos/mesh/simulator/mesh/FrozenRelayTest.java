package org.nonos.mesh.simulator.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.RoutingInput;
import org.nonos.mesh.zone.ZoneLink;

/** Among four nodes, every full path passes both relays. One of them freezes, and keeps its links for 20 s. */
@Tag("slow")
class FrozenRelayTest {

    @ParameterizedTest
    @CsvSource({"4, 1, false", "4, 2, false", "4, 1, true", "4, 2, true", "5, 1, true", "5, 2, true", "5, 3, true"})
    void aSmallFetchGoesAnotherWayWithinThreeSeconds(int size, int frozen, boolean circuitsStand) {
        TappedMesh.run(size, 0, PlantedFault.NONE, mesh -> {
            List<SimulatedNode> nodes = settled(mesh);
            Bytes32 earlier = mesh.publish(nodes.getFirst(), 20_000);
            Bytes32 capsule = mesh.publish(nodes.getFirst(), 20_000);
            if (circuitsStand) {
                mesh.fetch(nodes.getLast(), earlier, 5_000);
                mesh.time.passMillis(5_000);
            }

            freeze(nodes.get(frozen));
            long millis = mesh.fetch(nodes.getLast(), capsule, 30_000);

            System.out.printf(
                    "%d nodes, node %d frozen, standing circuits %b: a fetch takes %d ms%n",
                    size, frozen, circuitsStand, millis);
            assertThat(millis).isLessThanOrEqualTo(3_000);
            assertThat(mesh.transfer(nodes.getLast()).legs())
                    .filteredOn(leg -> leg.shards() > 0)
                    .isNotEmpty()
                    .allSatisfy(leg -> assertThat(leg.path()).hasSize(size == 4 ? 2 : 3));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLookupInAClosedMeshGoesAnotherWayWithinThreeSeconds(int frozen) {
        TappedMesh.run(4, 0, PlantedFault.NONE, mesh -> {
            List<SimulatedNode> nodes = settled(mesh);
            nodes.forEach(node -> node.program().routing(new RoutingInput.MeshClosed(true)));
            long millis = lookUpBeside(nodes.get(frozen), mesh);

            System.out.printf("node %d frozen: a lookup takes %d ms%n", frozen, millis);
            assertThat(millis).isLessThanOrEqualTo(3_000);
        });
    }

    @Test
    void anAnonymousLookupInAnOpenMeshTakesNoShortPath() {
        TappedMesh.run(4, 0, PlantedFault.NONE, mesh -> {
            List<SimulatedNode> nodes = settled(mesh);
            lookUpBeside(nodes.get(1), mesh);

            assertThat(mesh.takeCircuits(nodes.getLast()))
                    .isNotEmpty()
                    .allMatch(circuit -> circuit.hops().size() >= 3);
        });
    }

    /** Returns how long the last node takes for its second lookup of a zone, before which the relay freezes. */
    private static long lookUpBeside(SimulatedNode relay, TappedMesh mesh) {
        List<SimulatedNode> nodes = mesh.population.all();
        ZoneLink link =
                ZoneLink.to(mesh.share(nodes.get(1), nodes.getFirst(), 1_000).address());
        Function<NodeRoles, Long> lookUp = roles -> {
            long fromMillis = mesh.time.nowMillis();
            try {
                roles.lookup().find(link, false, DirectChoice.CIRCUITS, LookupMode.SINGLE);
                return mesh.time.nowMillis() - fromMillis;
            } catch (ZoneFailure e) {
                return Long.MAX_VALUE;
            }
        };
        assertThat(mesh.call(nodes.getLast(), lookUp)).isLessThan(1_000);
        freeze(relay);
        List<Long> millis = new ArrayList<>();
        ZoneSide side = nodes.getLast().program().zones();
        side.run(() -> millis.add(lookUp.apply(side.roles())));
        mesh.time.passMillis(60_000);
        return millis.getFirst();
    }

    private static List<SimulatedNode> settled(TappedMesh mesh) {
        mesh.population.all().getFirst().network().fixDelay(10_000);
        mesh.time.passMillis(120_000);
        return mesh.population.all();
    }

    private static void freeze(SimulatedNode node) {
        node.network().unplug(node);
    }
}
