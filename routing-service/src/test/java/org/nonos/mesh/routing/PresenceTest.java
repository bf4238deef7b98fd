package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Modes and reported anonymity follow from the nodes that are there. */
class PresenceTest {
    @Test
    void recordsOfNodesThatNobodyLinksWithLeaveThreeNodesASmallMesh() {
        MiniMesh mesh = new MiniMesh(3, 1);
        IntStream.range(10, 40)
                .forEach(gone -> mesh.give(
                        0,
                        new RoutingInput.RecordSeen(id(gone), mesh.keys.get(1).publicKey(), List.of())));
        mesh.pass(1_000);
        assertThreeNodes(mesh);
        mesh.give(0, new RoutingInput.AskSlowRelays(MiniMesh.asker(2)));
        assertThat(mesh.effects(0, RoutingEffect.SlowRelaysListed.class)
                        .getLast()
                        .answer()
                        .values())
                .hasSize(30)
                .containsOnly(0.0);
    }

    @Test
    void rollEntriesCountUntilTheirAddressesFail() {
        MiniMesh mesh = new MiniMesh(3, 1);
        for (int forged = 10; forged < 40; forged++) {
            RollLine.Claim claim = SampleRecords.rollClaim(new Endpoint("11." + forged + ".0.1", 1))
                    .issuedMinute(mesh.nowMillis() / 60_000)
                    .onionKeys(RollLine.hashOf(mesh.keys.get(1).publicKey()))
                    .build();
            mesh.give(
                    0,
                    new RoutingInput.RollLineIn(
                            RollLine.signed(MiniMesh.key(forged), claim).encode()));
        }
        mesh.pass(1_000);
        assertThat(mesh.facts(0).nodesKnown()).isEqualTo(33);
        IntStream.range(10, 40).forEach(forged -> mesh.give(0, new RoutingInput.DialFailed(id(forged))));
        mesh.pass(1_000);
        assertThreeNodes(mesh);
    }

    private static void assertThreeNodes(MiniMesh mesh) {
        assertThat(mesh.facts(0).anonymity()).isEqualTo("reduced anonymity: 3 nodes known");
        assertThat(mesh.acquire(1, 2, Set.of()).path().hops()).containsExactly(id(1), id(2));
    }

    @Test
    void aGuestIsNeitherCountedNorNamed() {
        MiniMesh mesh = new MiniMesh(3, 1);
        mesh.forgetSeen();
        mesh.give(0, new RoutingInput.LinkUp(id(9), "127.0.0.1:9"));
        mesh.give(
                0,
                new RoutingInput.RecordSeen(
                        id(9), mesh.keys.get(1).publicKey(), List.of(), Capability.bits(Set.of(Capability.GUEST))));
        mesh.pass(301_000);
        assertThreeNodes(mesh);
        assertThat(mesh.effects(0, RoutingEffect.SignLinkState.class).getLast().edges())
                .hasSize(2);
    }

    @Test
    void linkStatesReturnOnceFewerThanEightRelaysHoldUp() {
        RollNode node = new RollNode(40);
        // No address check is answered here, so only links show that a relay is there.
        node.time.passMillis(1_800_000);
        IntStream.rangeClosed(9, RollNode.LINKED).forEach(peer -> node.tell(new RoutingInput.LinkDown(id(peer))));
        node.seen.clear();
        node.time.passMillis(120_000);
        assertThat(node.effects(RoutingEffect.SignLinkState.class)).isEmpty();
        node.tell(new RoutingInput.LinkDown(id(8)));
        node.time.passMillis(2_000);
        assertThat(node.effects(RoutingEffect.SignLinkState.class)).isNotEmpty();
    }
}
