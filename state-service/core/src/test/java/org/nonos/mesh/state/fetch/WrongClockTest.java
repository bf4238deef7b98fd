package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.api.TransferState;

class WrongClockTest {

    private static final long DAY = 86_400_000;

    @ParameterizedTest(name = "started again: {0}")
    @ValueSource(booleans = {false, true})
    void aClockThatWasADayAheadHoldsNothingBack(boolean restarted) {
        SimulatedMesh mesh = new SimulatedMesh(20_261_221, 3);
        mesh.linkAll();
        Node wrong = mesh.nodes.getFirst();
        Node right = mesh.nodes.getLast();
        wrong.publish("early", new byte[] {1});
        mesh.run(10_000);
        wrong.setClockAhead(DAY);
        mesh.run(150_000);
        wrong.setClockAhead(0);
        if (restarted) {
            wrong.restart();
        }
        mesh.gossip = false;
        right.publish("from others", new byte[] {2});
        wrong.publish("of its own", new byte[] {3});
        mesh.run(90_000);

        assertThat(wrong.roots().roots().cycle()).isEqualTo(SimulatedMesh.CYCLES.cycleAt(mesh.now()));
        assertThat(right.roots().manifests()).isEqualTo(3);
        assertThat(right.roots().receipts()).isEqualTo(3);
        assertThat(mesh.agree()).isTrue();
    }

    @ParameterizedTest(name = "set by {0} ms")
    @ValueSource(longs = {-DAY / 2, DAY})
    void aFetchDuringWhichTheClockIsSetGoesOnAndIsShownAsLongAsItTook(long millis) {
        SimulatedMesh mesh = new SimulatedMesh(7, 2);
        Node publisher = mesh.nodes.getFirst();
        Node reader = mesh.nodes.getLast();
        reader.limits = FetchTest.narrow();
        reader.restart();
        mesh.linkAll();
        Bytes32 capsule = publisher.publish("long", new byte[3_000_000]);
        mesh.run(2_000);
        reader.step(SimulatedMesh.fetch(capsule));
        long began = mesh.now();
        mesh.run(400);
        assertThat(reader.transfer().progress().doneBytes()).isPositive();

        reader.setClockAhead(millis);
        mesh.run(200);
        assertThat(reader.transfer().startedAtMillis()).isEqualTo(began + millis);
        assertThat(reader.transfer().state()).isEqualTo(TransferState.RUNNING);
        mesh.run(60_000);

        TransferInfo info = reader.transfer();
        assertThat(info.state()).isEqualTo(TransferState.DONE);
        assertThat(info.startedAtMillis()).isEqualTo(began + millis);
        assertThat(info.endedAtMillis() - info.startedAtMillis()).isBetween(600L, 60_000L);
        assertThat(reader.seen).doesNotContain(new StateEffect.Counted(StateEffect.Happening.LEG_LOST, 1));
        assertThat(reader.observed("holder-silent")).isZero();
        assertThat(reader.roots().peers())
                .allSatisfy(peer -> assertThat(peer.heardAtMillis()).isBetween(began + millis, mesh.now() + millis));
    }

    @ParameterizedTest(name = "wrong by {0} ms before")
    @ValueSource(longs = {-DAY / 2, DAY})
    void afterARestartWithTheClockPutRightTheNewestFetchIsStillFirstAndNoneBeginsAhead(long millis) {
        SimulatedMesh mesh = new SimulatedMesh(8, 2);
        Node publisher = mesh.nodes.getFirst();
        Node reader = mesh.nodes.getLast();
        mesh.linkAll();
        Bytes32 first = publisher.publish("first", new byte[] {1});
        Bytes32 second = publisher.publish("second", new byte[] {2});
        Bytes32 third = publisher.publish("third", new byte[] {3});
        mesh.run(2_000);
        reader.setClockAhead(millis);
        reader.step(SimulatedMesh.fetch(first));
        mesh.run(10_000);
        publisher.host.kill();
        reader.step(SimulatedMesh.fetch(second));
        mesh.run(1_000);

        reader.setClockAhead(0);
        reader.restart();
        mesh.run(200);
        assertThat(reader.transfer().capsuleId()).isEqualTo(second);
        assertThat(reader.transfer().state()).isEqualTo(TransferState.RUNNING);
        assertThat(reader.transfer().startedAtMillis()).isLessThanOrEqualTo(mesh.now());
        reader.step(SimulatedMesh.fetch(third));
        assertThat(reader.ask(StateInput.AskTransfers::new).stream().map(TransferInfo::capsuleId))
                .containsExactly(third, second, first);
    }

    @Test
    void whatIsLearnedAfterTheClockWasSetBackIsOfTheTimeThatItShows() {
        SimulatedMesh mesh = new SimulatedMesh(9, 2);
        mesh.gossip = false;
        mesh.linkAll();
        Node reader = mesh.nodes.getLast();
        reader.setClockAhead(DAY);
        mesh.run(1_000);
        reader.setClockAhead(0);
        long before = mesh.now();
        Bytes32 capsule = mesh.nodes.getFirst().publish("learned", new byte[] {1});
        mesh.run(130_000);

        assertThat(reader.known(capsule).storedAtMillis()).isBetween(before, mesh.now());
    }

    @Test
    void aSteadyClockMayBeginAnywhere() {
        SimulatedMesh mesh = new SimulatedMesh(10, 2);
        mesh.gossip = false;
        mesh.nodes.forEach(node -> node.steadyOffsetMillis = -DAY);
        mesh.linkAll();
        Bytes32 capsule = mesh.nodes.getFirst().publish("early", new byte[] {1});
        mesh.run(20_000);
        assertThat(mesh.agree()).isTrue();

        Node reader = mesh.nodes.getLast();
        reader.step(SimulatedMesh.fetch(capsule));
        mesh.run(5_000);
        assertThat(reader.transfer().state()).isEqualTo(TransferState.DONE);
    }
}
