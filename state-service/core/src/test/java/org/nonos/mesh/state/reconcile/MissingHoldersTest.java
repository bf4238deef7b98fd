package org.nonos.mesh.state.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.CatalogueTables;

/** A node comes to know a holder of every capsule, however the manifest has reached it. */
class MissingHoldersTest {
    private static final int GET_ONE_HOLDER = 15;

    private static final int GET_COMPANIONS = 16;

    private final SimulatedMesh mesh = new SimulatedMesh(1, 3);
    private final Node publisher = mesh.nodes.get(0);
    private final Node reader = mesh.nodes.get(1);
    private final Node bystander = mesh.nodes.get(2);

    @Test
    void aReconciliationBringsAHolderOfEachManifestInAFewRequests() {
        publish(200);
        mesh.link(publisher, reader);

        mesh.run(4_800);

        assertThat(reader.storedRecords(CatalogueTables.HOLDERS)).hasSize(200);
        assertThat(reader.requests(GET_COMPANIONS)).isEqualTo(Math.ceilDiv(200, 64));
    }

    @Test
    void holderRecordsThatGossipDroppedAreAskedForThoughTheRootsAgreeAndThePublisherIsNoPeer() {
        publish(300);
        gossipAllButHolders(reader);
        gossipAllButHolders(bystander);
        mesh.link(reader, bystander);

        mesh.run(4_000);
        assertThat(mesh.agree()).isTrue();
        assertThat(reader.requests(GET_ONE_HOLDER)).isZero();
        mesh.run(20_000);

        assertThat(reader.storedRecords(CatalogueTables.HOLDERS)).hasSize(300);
        assertThat(bystander.storedRecords(CatalogueTables.HOLDERS)).hasSize(300);
    }

    @Test
    void nothingIsAskedWhenGossipBringsTheRecords() {
        mesh.linkAll();
        publish(50);

        mesh.run(60_000);

        assertThat(reader.storedRecords(CatalogueTables.HOLDERS)).hasSize(50);
        assertThat(reader.requests(GET_ONE_HOLDER)).isZero();
    }

    @Test
    void aPeerOfTheLastReleaseIsNotBlamedAndTheAskingEnds() {
        publisher.lastRequestType = GET_ONE_HOLDER - 1;
        publish(40);
        mesh.link(publisher, reader);

        mesh.run(600_000);

        assertThat(reader.roots().roots()).isEqualTo(publisher.roots().roots());
        assertThat(reader.storedRecords(CatalogueTables.HOLDERS)).hasSize(32);
        assertThat(reader.requests(GET_ONE_HOLDER)).isEqualTo(6);
        assertThat(reader.seen).noneMatch(StateEffect.Observe.class::isInstance);
        assertThat(reader.complaints()).isEmpty();
    }

    @Test
    void aForgedRecordIsNotStoredAndCountsAgainstItsSource() {
        publish(1);
        gossipAllButHolders(reader);
        publisher.liar = reply -> {
            byte[] forged = reply.clone();
            forged[forged.length - 1] ^= 1;
            return forged;
        };
        mesh.link(publisher, reader);

        mesh.run(7_000);

        assertThat(reader.storedRecords(CatalogueTables.HOLDERS)).isEmpty();
        assertThat(reader.observed("forged-holder")).isOne();
    }

    private void publish(int capsules) {
        IntStream.range(0, capsules).forEach(i -> publisher.publish("capsule-" + i, new byte[1]));
    }

    private void gossipAllButHolders(Node to) {
        for (StateEffect effect : List.copyOf(publisher.seen)) {
            if (effect instanceof StateEffect.Gossip(GossipKind kind, byte[] payload) && kind != GossipKind.HOLDER) {
                to.step(new StateInput.Gossiped(kind, payload, Optional.of(publisher.id()), false));
            }
        }
    }
}
