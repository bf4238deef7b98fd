package org.nonos.mesh.state.offer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.TransferState;

class HolderOffersTest {

    private final SimulatedMesh mesh = new SimulatedMesh(62, 4);

    private static long offers(Node node) {
        return node.seen.stream()
                .filter(effect -> effect instanceof StateEffect.Gossip item && item.kind() == GossipKind.HOLDER)
                .count();
    }

    @Test
    void amongManyCapsulesOffersAreRenewedWeeklyAndAmongFewTwiceADay() {
        Node many = mesh.nodes.get(0);
        Node few = mesh.nodes.get(1);
        for (int i = 0; i < HolderOffers.MANY_CAPSULES; i++) {
            many.publish("capsule " + i, new byte[] {1});
        }
        few.publish("alone", new byte[] {1});
        mesh.runDays(8);
        assertThat(offers(many))
                .as("at once, after half a day, after a week")
                .isEqualTo(3L * HolderOffers.MANY_CAPSULES);
        assertThat(offers(few)).isEqualTo(16);
    }

    @Test
    void aFetchFindsAHolderWhoseOfferItHasMissed() {
        Node publisher = mesh.nodes.get(0);
        Node holder = mesh.nodes.get(1);
        Node witness = mesh.nodes.get(2);
        Node away = mesh.nodes.get(3);
        mesh.linkAll();
        Bytes32 capsule = publisher.publish("wanted", new byte[] {1, 2, 3});
        witness.publish("another", new byte[] {4});
        mesh.run(5_000);
        mesh.cut(away, holder);
        holder.step(SimulatedMesh.fetch(capsule));
        mesh.run(20_000);
        mesh.link(away, holder);
        mesh.cut(away, publisher);
        mesh.run(20_000);
        assertThat(away.known(capsule).holders()).containsExactly(publisher.id());

        away.step(SimulatedMesh.fetch(capsule));
        mesh.run(20_000);
        assertThat(away.transfer().state()).isEqualTo(TransferState.DONE);
        assertThat(away.transfer().holders()).containsExactly(holder.id());
    }
}
