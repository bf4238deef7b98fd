package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.asker;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.onion.circuit.CircuitEnd;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.onion.circuit.CircuitPurpose;
import org.nonos.mesh.onion.circuit.TransferLeg;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.Secrecy;

/** Node 0 of four asks for node 1, so every full path passes nodes 2 and 3. */
class DetoursTest {

    private final MiniMesh mesh = new MiniMesh(4, 3);

    private void ask(long request, Secrecy secrecy) {
        ask(mesh, request, secrecy);
    }

    private static void ask(MiniMesh mesh, long request, Secrecy secrecy) {
        mesh.give(
                0,
                new RoutingInput.AcquireSet(
                        asker(request),
                        List.of(id(1)),
                        1,
                        Set.of(),
                        FareOrder.USUAL,
                        CircuitPurpose.MIRROR,
                        "",
                        Optional.empty(),
                        TransferLeg.NONE,
                        secrecy));
    }

    private List<List<NodeId>> paths() {
        return paths(mesh);
    }

    private static List<List<NodeId>> paths(MiniMesh mesh) {
        return mesh.lentSets(0).stream()
                .map(set -> set.legs().getFirst().path().hops())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"2, 3", "3, 2"})
    void namedWorkGoesAroundAFrozenRelayAfterASecond(int frozen, int other) {
        mesh.kill(frozen);
        ask(1, Secrecy.NAMED);
        mesh.pass(900);
        assertThat(paths()).isEmpty();

        mesh.pass(400);
        assertThat(paths()).containsExactly(List.of(id(other), id(1)));
        assertThat(mesh.effects(0, RoutingEffect.Observe.class)).isEmpty();
    }

    @Test
    void aDetourBeginsSoonerAfterAStandingCircuitHasGoneSilent() {
        ask(1, Secrecy.NAMED);
        long standing = mesh.lentSets(0).getFirst().legs().getFirst().handle();
        mesh.kill(2);
        mesh.give(0, new RoutingInput.CircuitClosed(standing, CircuitEnd.UNANSWERED, 3));

        ask(2, Secrecy.NAMED);
        mesh.pass(900);

        assertThat(paths()).hasSize(2).last().isEqualTo(List.of(id(3), id(1)));
    }

    @Test
    void aSlowLineEndsTheCircuitsThatLegsHaveLeft() {
        mesh.give(
                0,
                new RoutingInput.AcquireSet(
                        asker(1),
                        List.of(id(1)),
                        2,
                        Set.of(),
                        FareOrder.USUAL,
                        CircuitPurpose.GENERAL,
                        "",
                        Optional.empty(),
                        TransferLeg.NONE,
                        Secrecy.ANNOUNCED));
        List<LentCircuit> legs = mesh.lentSets(0).getFirst().legs();
        mesh.give(0, new RoutingInput.Release(legs.getLast().handle(), CircuitOutcome.WORKED));
        mesh.pass(16_000);
        assertThat(mesh.destroyed()).isEmpty();

        mesh.give(0, new RoutingInput.LineSlow());

        assertThat(mesh.destroyed()).containsExactly(legs.getLast().handle());
    }

    @ParameterizedTest
    @CsvSource({"ANONYMOUS, false, 0", "HIDDEN, false, 0", "HIDDEN, true, 0", "ANONYMOUS, true, 1"})
    void secretWorkDoesSoOnlyWhereTheRuleAllows(Secrecy secrecy, boolean closed, int circuits) {
        mesh.give(0, new RoutingInput.MeshClosed(closed));
        mesh.kill(2);
        ask(1, secrecy);
        mesh.pass(30_000);

        assertThat(paths()).hasSize(circuits);
    }

    @Test
    void aRelayWithoutItsRoutingLayerIsLeftOutAtOnce() {
        mesh.kill(2);
        ask(1, Secrecy.NAMED);
        long handle =
                mesh.effects(0, RoutingEffect.CreateOrigin.class).getLast().handle();
        int answered = mesh.effects(0, RoutingEffect.InstallHop.class).size();

        mesh.give(
                0,
                new RoutingInput.CircuitClosed(
                        handle,
                        answered == 0 ? CircuitEnd.DESTROYED_SHUTTING_DOWN : CircuitEnd.EXTEND_FAILED_SHUTTING_DOWN,
                        answered));

        assertThat(paths()).containsExactly(List.of(id(3), id(1)));
    }

    @Test
    void aSlowLineShortensNoPathAndEndsNoBuild() {
        mesh.kill(2);
        ask(1, Secrecy.NAMED);
        for (int second = 0; second < 15; second++) {
            mesh.give(0, new RoutingInput.LineSlow());
            mesh.pass(1_000);
        }

        assertThat(paths()).isEmpty();
        assertThat(mesh.refusals(0)).isEmpty();
        assertThat(mesh.effects(0, RoutingEffect.BuildFailed.class)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void onASlowLineOneFetchPassesTheQueueOfZones(boolean slow, int passing) {
        mesh.kill(1);
        for (int request = 0; request <= MiniMesh.LIMITS.maxBuilding(); request++) {
            ask(request, Secrecy.NAMED);
        }
        if (slow) {
            mesh.give(0, new RoutingInput.LineSlow());
        }
        mesh.forgetSeen();

        mesh.give(0, new RoutingInput.Acquire(asker(100), id(1), Set.of()));
        mesh.give(0, new RoutingInput.Acquire(asker(101), id(1), Set.of()));

        assertThat(mesh.effects(0, RoutingEffect.CreateOrigin.class)).hasSize(passing);
    }

    @Test
    void aRetryWaitsLongerForADestinationThatHasMissedAHandshake() {
        mesh.kill(1);
        ask(1, Secrecy.NAMED);
        mesh.pass(30_000);

        assertThat(mesh.effects(0, RoutingEffect.CreateOrigin.class)).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"true, NAMED, false", "false, NAMED, true", "true, HIDDEN, true"})
    void onlyAClosedMeshSparesASlowRelay(boolean closed, Secrecy secrecy, boolean usedAgain) {
        MiniMesh five = new MiniMesh(5, 3);
        five.give(0, new RoutingInput.MeshClosed(closed));
        ask(five, 0, secrecy);
        NodeId guard = paths(five).getFirst().getFirst();
        five.chargeHandshakes(
                IntStream.range(0, 5)
                        .filter(it -> id(it).equals(guard))
                        .findFirst()
                        .orElseThrow(),
                1_050);
        five.give(0, new RoutingInput.LineSlow());
        ask(five, 1, secrecy);
        five.pass(8_000);

        five.give(0, new RoutingInput.LineSlow());
        ask(five, 2, secrecy);
        five.pass(9_000);

        assertThat(paths(five)).hasSize(3).allSatisfy(path -> assertThat(path).hasSize(3));
        assertThat(paths(five).getLast().contains(guard)).isEqualTo(usedAgain);
    }

    @ParameterizedTest
    @CsvSource({"true, NAMED, 1, false", "false, NAMED, 1, true", "true, HIDDEN, 1, true", "true, NAMED, 3, true"})
    void aClosedMeshSparesAPeerWhoseLinkTricklesUnlessMostLinksDo(
            boolean closed, Secrecy secrecy, int slowLinks, boolean usedAgain) {
        MiniMesh five = new MiniMesh(5, 3);
        five.give(0, new RoutingInput.MeshClosed(closed));
        ask(five, 0, secrecy);
        List<NodeId> first = paths(five).getFirst();

        first.stream().limit(slowLinks).forEach(peer -> five.give(0, new RoutingInput.LinkSlow(peer)));
        ask(five, 1, secrecy);

        assertThat(paths(five)).hasSize(2).allSatisfy(path -> assertThat(path).hasSize(3));
        assertThat(paths(five).getLast().contains(first.getFirst())).isEqualTo(usedAgain);
    }

    @ParameterizedTest
    @CsvSource({"5, false", "4, true"})
    void anIdleCircuitThroughASlowPeerServesOnlyWhereNoOtherFullPathExists(int size, boolean usedAgain) {
        MiniMesh closed = new MiniMesh(size, 3);
        closed.give(0, new RoutingInput.MeshClosed(true));
        closed.give(0, new RoutingInput.Acquire(asker(1), id(1), Set.of()));
        LentCircuit first = closed.lent(0).getFirst();
        closed.give(0, new RoutingInput.Release(first.handle(), CircuitOutcome.WORKED));

        closed.give(0, new RoutingInput.LinkSlow(first.path().hops().get(1)));
        closed.give(0, new RoutingInput.Acquire(asker(2), id(1), Set.of()));

        LentCircuit second = closed.lent(0).getLast();
        assertThat(second.handle() == first.handle()).isEqualTo(usedAgain);
        assertThat(second.path().hops().contains(first.path().hops().get(1))).isEqualTo(usedAgain);
    }

    @Test
    void theLateAnswersOfOneRelayDoNotPutOffTheDetourAroundAnother() {
        mesh.chargeHandshakes(2, 2_500);
        for (int request = 0; request < 4; request++) {
            ask(request, Secrecy.HIDDEN);
            mesh.pass(3_000);
        }
        mesh.chargeHandshakes(2, 0);
        mesh.pass(12_000);
        mesh.kill(3);
        mesh.forgetSeen();

        ask(4, Secrecy.NAMED);
        mesh.pass(1_300);

        assertThat(paths()).containsExactly(List.of(id(2), id(1)));
    }

    @Test
    void aDetourGivesWayOnceTheRelayAnswersAgain() {
        mesh.kill(2);
        ask(1, Secrecy.NAMED);
        mesh.pass(12_000);
        long detour = mesh.lentSets(0).getFirst().legs().getFirst().handle();
        assertThat(mesh.destroyed()).doesNotContain(detour);

        mesh.restart(2);
        ask(2, Secrecy.NAMED);
        mesh.pass(11_000);

        assertThat(paths().getLast()).hasSize(3);
        assertThat(mesh.destroyed()).contains(detour);
    }
}
