package org.nonos.mesh.state.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.SimulatedMesh.Place;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.catalogue.Tables;

/** A node whose records are gone, and whose content is not. */
class LostRecordsTest {

    private static final long SEED = 77;

    private final SimulatedMesh mesh = new SimulatedMesh(SEED, 3);
    private final Node owner = mesh.nodes.get(0);
    private final Node other = mesh.nodes.get(1);
    private final Node newcomer = mesh.nodes.get(2);
    private final byte[] content = new byte[9 * ShardLayout.CHUNK_BYTES + 5];
    private Bytes32 capsule;

    @BeforeEach
    void publishOne() {
        new Random(SEED).nextBytes(content);
        capsule = owner.publish("a capsule", content);
        mesh.run(1_000);
    }

    @Test
    void whatNobodyElseHasCountsAgainByTheManifestBesideItAndCanBeFetched() {
        owner.loseRecords();
        assertThat(owner.holds(capsule)).isFalse();
        mesh.run(2_000);
        assertThat(owner.holds(capsule)).isTrue();

        mesh.link(owner, newcomer);
        mesh.run(5_000);
        fetch(newcomer);
        assertThat(newcomer.transfer().state()).isEqualTo(TransferState.DONE);
        assertThat(newcomer.content(capsule, content.length)).isEqualTo(content);
        assertThat(newcomer.roots().receipts())
                .as("the publisher attests it again")
                .isEqualTo(1);
    }

    @Test
    void whatHasNoManifestBesideItCountsAgainWhenTheMeshTellsIt() {
        mesh.link(owner, other);
        mesh.run(5_000);
        mesh.cut(owner, other);
        owner.beside.clear();
        owner.loseRecords();
        mesh.run(5_000);
        assertThat(owner.holds(capsule)).isFalse();
        assertThat(waiting(owner)).containsExactly(1);

        mesh.link(owner, other);
        mesh.run(10_000);

        assertThat(owner.holds(capsule)).isTrue();
        assertThat(waiting(owner)).containsExactly(1, 0);
        assertThat(owner.beside).containsKey(capsule);
        assertThat(owner.transferCount()).as("nothing was fetched").isZero();
    }

    @Test
    void whatWasHeldCountsAgainWhereOnlySomeRecordsAreLost() {
        owner.loseTable(Tables.HELD);
        owner.restart();
        assertThat(owner.holds(capsule)).isFalse();
        owner.step(new StateInput.ContentFound(
                List.of(new StateInput.ContentFile(capsule, Optional.of(owner.beside.get(capsule)), true))));
        mesh.run(1_000);
        assertThat(owner.holds(capsule)).isTrue();
    }

    @Test
    void whatAFetchHasBegunIsLeftToIt() {
        owner.loseTable(Tables.HELD);
        owner.restart();
        owner.step(new StateInput.ContentFound(List.of(new StateInput.ContentFile(capsule, Optional.empty(), true))));
        mesh.run(1_000);
        assertThat(owner.holds(capsule)).isFalse();
    }

    @Test
    void theLossIsToldAgainAfterARestartUntilAllIsFound() {
        owner.beside.clear();
        owner.loseRecords();
        owner.restart();
        owner.seen.clear();
        owner.step(new StateInput.ContentFound(List.of(new StateInput.ContentFile(capsule, Optional.empty(), false))));
        owner.step(new StateInput.ContentListed(false));
        assertThat(waiting(owner)).containsExactly(1);
        owner.restart();
        owner.step(new StateInput.ContentListed(false));
        assertThat(waiting(owner)).as("the file was deleted").containsExactly(1, 0);
        owner.restart();
        owner.step(new StateInput.ContentListed(false));
        assertThat(waiting(owner)).containsExactly(1, 0);
    }

    @Test
    void damagedContentThatWasHeldIsFetchedAgain() {
        mesh.link(owner, other);
        mesh.run(2_000);
        fetch(other);
        assertThat(other.holds(capsule)).isTrue();
        other.disk.get(new Place(capsule, 1)).getFirst()[7] ^= 1;

        other.loseRecords();
        mesh.run(20_000);

        assertThat(other.holds(capsule)).isTrue();
        assertThat(other.transfer().state()).isEqualTo(TransferState.DONE);
        assertThat(other.content(capsule, content.length)).isEqualTo(content);
    }

    @Test
    void aFetchOfWhatLiesHereNeedsNobody() {
        owner.loseRecords();
        owner.step(SimulatedMesh.fetch(capsule));
        mesh.run(5_000);
        assertThat(owner.holds(capsule)).isTrue();
        assertThat(owner.transfer().state()).isEqualTo(TransferState.DONE);
        assertThat(owner.seen).noneMatch(StateEffect.OpenLegs.class::isInstance);
    }

    @Test
    void aManifestBesideContentOfAnotherCapsuleIsNotBelieved() {
        Bytes32 second = owner.publish("another", new byte[] {1, 2, 3});
        owner.beside.put(capsule, owner.beside.get(second));
        owner.beside.put(second, new byte[] {2, 0, 1});
        owner.loseRecords();
        mesh.run(3_000);
        assertThat(owner.roots().manifests()).isZero();
        assertThat(owner.holds(capsule) || owner.holds(second)).isFalse();
    }

    @Test
    void whatIsHeldAndHasNoManifestBesideItYetGetsOne() {
        owner.beside.clear();
        owner.step(new StateInput.ContentFound(List.of(new StateInput.ContentFile(capsule, Optional.empty(), true))));
        owner.step(new StateInput.ContentListed(false));
        assertThat(owner.beside).containsKey(capsule);
        assertThat(waiting(owner)).isEmpty();
    }

    private void fetch(Node node) {
        node.step(SimulatedMesh.fetch(capsule));
        mesh.run(20_000);
    }

    private static List<Integer> waiting(Node node) {
        return node.seen.stream()
                .filter(StateEffect.ContentWaits.class::isInstance)
                .map(effect -> ((StateEffect.ContentWaits) effect).capsules())
                .toList();
    }
}
