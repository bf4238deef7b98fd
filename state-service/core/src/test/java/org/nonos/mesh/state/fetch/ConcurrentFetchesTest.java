package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.Eviction;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StoredContent;
import org.nonos.mesh.state.api.TransferPhase;
import org.nonos.mesh.state.api.TransferState;
import org.nonos.mesh.state.catalogue.ContentLeases;

/** Fetches of one node share its slots and its disk without harming each other. */
class ConcurrentFetchesTest {

    private final SimulatedMesh mesh = new SimulatedMesh(342, 3);
    private final Node publisher = mesh.nodes.get(0);
    private final Node other = mesh.nodes.get(1);
    private final Node reader = mesh.nodes.get(2);

    /** Ways in which a capsule loses its only holder. */
    enum Loss {
        WITHDRAWN,
        REMOVED_UNANNOUNCED,
        UNREACHABLE
    }

    @BeforeEach
    void link() {
        mesh.linkAll();
    }

    private List<Bytes32> publish(Node node, int count, int bytes) {
        List<Bytes32> capsules = IntStream.range(0, count)
                .mapToObj(i -> node.publish("capsule " + i, new byte[bytes]))
                .toList();
        mesh.run(2_000);
        return capsules;
    }

    private List<Bytes32> lost(int count, Loss loss) {
        List<Bytes32> capsules = publish(other, count, 100);
        other.gatewayAway = loss == Loss.REMOVED_UNANNOUNCED;
        if (loss == Loss.UNREACHABLE) {
            mesh.cut(reader, other);
        } else {
            capsules.forEach(id -> other.step(new StateInput.Remove(id, _ -> true)));
        }
        mesh.run(2_000);
        return capsules;
    }

    private void fetch(Bytes32 capsule) {
        reader.step(SimulatedMesh.fetch(capsule));
    }

    private Bytes32 fetched() {
        Bytes32 capsule = publish(publisher, 1, 100).getFirst();
        fetch(capsule);
        mesh.run(1_000);
        assertThat(reader.holds(capsule)).isTrue();
        return capsule;
    }

    private Eviction evict(Bytes32 capsule) {
        return reader.ask(ask -> new StateInput.MakeRoom(1, true, List.of(new StoredContent(capsule, 100, 0)), ask));
    }

    @ParameterizedTest
    @EnumSource
    void fetchesThatWaitForAHolderHoldNoSlotAndNoRoom(Loss loss) {
        Bytes32 good = publish(publisher, 1, 2).getFirst();
        lost(5, loss).forEach(this::fetch);
        fetch(good);
        mesh.run(800);
        assertThat(reader.holds(good)).isTrue();
        assertThat(reader.reservations).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"WITHDRAWN", "REMOVED_UNANNOUNCED"})
    void aFetchSaysWithinSecondsThatNoKnownHolderHasIt(Loss loss) {
        fetch(lost(1, loss).getFirst());
        mesh.run(3_000);
        assertThat(reader.transfer().failure())
                .contains("no known holder has it")
                .doesNotContain("fetch again");
    }

    @Test
    void aHolderThatComesBackIsUsedAndNoMoreFetchesAreActiveThanThereAreSlots() {
        reader.limits = FetchTest.narrow();
        reader.restart();
        List<Bytes32> capsules = publish(publisher, 8, 1_000_000);
        mesh.cut(reader, publisher);
        capsules.forEach(this::fetch);
        mesh.run(2_000);
        mesh.link(reader, publisher);
        long peak = 0;
        for (int tick = 0; tick < 100; tick++) {
            mesh.run(200);
            peak = Math.max(
                    peak,
                    reader.ask(StateInput.AskTransfers::new).stream()
                            .filter(it -> it.state() == TransferState.RUNNING && it.phase() == TransferPhase.ACTIVE)
                            .count());
        }
        assertThat(peak).isEqualTo(reader.limits.maxTransfers());
        assertThat(capsules).allMatch(reader::holds);
    }

    @Test
    void fetchesWaitForRoomInTurnAndLetOneThatFitsPass() {
        List<Bytes32> large = publish(publisher, 5, 200_000);
        Bytes32 small = publish(other, 1, 2).getFirst();
        reader.hasRoom = small::equals;
        large.forEach(this::fetch);
        fetch(small);
        mesh.run(1_000);
        assertThat(reader.holds(small)).isTrue();
        mesh.run(120_000);
        assertThat(reader.disk).hasSize(1);

        reader.hasRoom = _ -> reader.reservations.isEmpty();
        mesh.run(10_000);
        assertThat(large).allMatch(reader::holds);
        assertThat(reader.reservations).isEmpty();
    }

    @Test
    void theWaitForRoomEnds() {
        reader.hasRoom = _ -> false;
        fetch(publish(publisher, 1, 2).getFirst());
        mesh.run(TransferTurn.ROOM_TIMEOUT_MILLIS - 1_000);
        assertThat(reader.transfer().phase()).isEqualTo(TransferPhase.WAITING_FOR_ROOM);
        mesh.run(2_000);
        assertThat(reader.transfer().failure()).contains("no room", "quota-bytes");
    }

    @Test
    void aWaitingFetchWhoseBeginningIsEvictedBeginsAnewAndStaysUnlisted() {
        reader.limits = FetchTest.narrow();
        reader.restart();
        int length = 3_000_000;
        Bytes32 capsule = publish(publisher, 1, length).getFirst();
        reader.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, true, _ -> true));
        mesh.run(400);
        assertThat(evict(capsule)).isEqualTo(Eviction.LATER);
        reader.hasRoom = _ -> false;
        reader.reservations.clear();
        reader.restart();
        mesh.run(600);
        assertThat(reader.transfer().progress().doneBytes()).isPositive();
        assertThat(evict(capsule)).isEqualTo(Eviction.DONE);

        reader.hasRoom = _ -> true;
        mesh.run(20_000);
        assertThat(reader.content(capsule, length)).isEqualTo(new byte[length]);
        assertThat(publisher.known(capsule).holders()).containsExactly(publisher.id());
    }

    @Test
    void aFetchedCapsuleStaysUntilEachOfItsClientsHasReadIt() {
        Bytes32 capsule = fetched();
        fetch(capsule);
        for (int client = 1; client <= 2; client++) {
            assertThat(evict(capsule)).isEqualTo(Eviction.LATER);
            reader.step(new StateInput.OpenLease(client, capsule, _ -> true));
            reader.step(new StateInput.CloseLease(client, true));
        }
        assertThat(evict(capsule)).isEqualTo(Eviction.DONE);
    }

    @Test
    void whatIsReadOrRunStaysHoweverLongThatTakes() {
        Bytes32 capsule = fetched();
        reader.step(new StateInput.OpenLease(1, capsule, _ -> true));
        mesh.run(100 * ContentLeases.PICKUP_MILLIS);
        assertThat(evict(capsule)).isEqualTo(Eviction.LATER);
        reader.step(new StateInput.CloseLease(1, false));
        reader.step(new StateInput.ReportRunning(new Running(capsule, Bytes32.ZERO, 1), _ -> true));
        assertThat(evict(capsule)).isEqualTo(Eviction.LATER);
        reader.step(new StateInput.RemoveRunning(capsule, _ -> true));
        assertThat(evict(capsule)).isEqualTo(Eviction.DONE);
    }

    @Test
    void whatIsServedStays() {
        Bytes32 capsule = fetched();
        publisher.step(new StateInput.Remove(capsule, _ -> true));
        mesh.run(ContentLeases.PICKUP_MILLIS);
        other.step(SimulatedMesh.fetch(capsule));
        mesh.run(1_000);
        assertThat(evict(capsule)).isEqualTo(Eviction.LATER);
        mesh.run(ContentLeases.SERVING_MILLIS);
        assertThat(evict(capsule)).isEqualTo(Eviction.DONE);
    }

    @Test
    void nobodyWaitsForWhatIsPinned() {
        Bytes32 capsule = fetched();
        reader.step(new StateInput.Pin(capsule, true, _ -> true));
        assertThat(evict(capsule)).isEqualTo(Eviction.IMPOSSIBLE);
    }
}
