package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.protocol.trust.PrivateScore;

/** What node 0 does with its own circuits steers its paths, and shows in nothing that it signs. */
class OriginPrivacyTest {

    @Test
    void aTransferShowsInNoLinkStateOfTheSameDay() {
        MiniMesh mesh = new MiniMesh(4, 1);
        mesh.pass(301_000);
        List<LinkState.Edge> before = lastEdges(mesh);
        mesh.forgetSeen();

        mesh.give(0, new RoutingInput.LinkQuality(id(2), 80_000, 50_000_000));
        mesh.pass(RoutingLimits.DEFAULT.linkStateLifeMillis());
        assertThat(lastEdges(mesh)).isEqualTo(before);

        mesh.setClocks(86_400_000);
        mesh.pass(RoutingLimits.DEFAULT.linkStateLifeMillis());
        assertThat(lastEdges(mesh)).contains(new LinkState.Edge(id(2), 900, 50_000_000));
    }

    @Test
    void aHolderThatLiedStaysAFirstHopAndADestination() {
        MiniMesh mesh = new MiniMesh(6, 1);
        NodeId guard = mesh.acquire(1, 5, Set.of()).path().hops().getFirst();

        Stream.of(guard, id(5))
                .forEach(liar -> mesh.give(0, new RoutingInput.TallyChanged(new PrivateScore(liar, 0, false, true))));

        assertThat(mesh.acquire(2, 5, Set.of()).path().hops()).startsWith(guard).endsWith(id(5));
    }

    private static List<LinkState.Edge> lastEdges(MiniMesh mesh) {
        return mesh.effects(0, RoutingEffect.SignLinkState.class).getLast().edges();
    }
}
