package org.nonos.mesh.state.holding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StoredContent;
import org.nonos.mesh.state.catalogue.CatalogueTables;

/** Others list a node as a holder for as long as it serves the capsule. */
class WithdrawalTest {

    private final SimulatedMesh mesh = new SimulatedMesh(341, 3);
    private final Node publisher = mesh.nodes.get(0);
    private final Node holder = mesh.nodes.get(1);
    private final Node witness = mesh.nodes.get(2);
    private Bytes32 capsule;

    @BeforeEach
    void twoNodesHoldACapsule() {
        mesh.linkAll();
        capsule = publisher.publish("a capsule", new byte[100]);
        mesh.run(2_000);
        holder.step(SimulatedMesh.fetch(capsule));
        mesh.run(20_000);
        assertListed(publisher, holder);
    }

    private void assertListed(Node... nodes) {
        mesh.run(1_000);
        assertThat(witness.known(capsule).holders())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(nodes).map(Node::id).toList());
    }

    private void remove(Node node) {
        node.step(new StateInput.Remove(capsule, _ -> true));
    }

    private void evict() {
        holder.step(new StateInput.MakeRoom(1, true, List.of(new StoredContent(capsule, 100, 0)), _ -> true));
        assertThat(holder.holds(capsule)).isFalse();
    }

    @Test
    void aRemovedCopyIsWithdrawnAndOfferedAgainAsOftenAsItIsFetched() {
        for (int round = 0; round < 3; round++) {
            remove(holder);
            assertListed(publisher);
            holder.step(SimulatedMesh.fetch(capsule));
            assertListed(publisher, holder);
        }
    }

    @Test
    void anEvictedCopyIsWithdrawn() {
        evict();
        assertListed(publisher);
    }

    @Test
    void anEvictionDoesNotMarkTheMomentOfAnUnlistedFetch() {
        Bytes32 other = publisher.publish("read in private", new byte[100]);
        mesh.run(2_000);
        holder.step(new StateInput.Fetch(other, FetchOptions.DEFAULT, true, _ -> true));
        evict();
        mesh.run(SimulatedMesh.CYCLES.lengthMillis() - 2_000);
        assertListed(publisher, holder);
        mesh.run(Retention.MAX_WITHDRAWAL_DELAY_CYCLES * SimulatedMesh.CYCLES.lengthMillis());
        assertListed(publisher);
    }

    @Test
    void aNodeIsListedOnlyWhileItSeeds() {
        holder.step(new StateInput.Seeding(false));
        assertListed(publisher);
        holder.step(new StateInput.Seeding(true));
        assertListed(publisher, holder);
    }

    @Test
    void aWithdrawalThatACrashPreventedFollowsTheNextStart() {
        holder.gatewayAway = true;
        remove(holder);
        assertListed(publisher, holder);
        holder.gatewayAway = false;
        holder.restart();
        assertListed(publisher);
    }

    @Test
    void aReplayedOfferDoesNotUndoAWithdrawalEvenAfterARestart() {
        List<byte[]> offers = witness.storedRecords(CatalogueTables.HOLDERS);
        remove(holder);
        assertListed(publisher);
        witness.restart();
        offers.forEach(
                offer -> witness.step(new StateInput.Gossiped(GossipKind.HOLDER, offer, Optional.empty(), true)));
        assertListed(publisher);
    }

    @Test
    void whatIsPublishedAgainInTheSameCycleIsOfferedAgain() {
        remove(publisher);
        assertListed(holder);
        assertThat(publisher.publish("a capsule", new byte[100])).isEqualTo(capsule);
        assertListed(publisher, holder);
    }
}
