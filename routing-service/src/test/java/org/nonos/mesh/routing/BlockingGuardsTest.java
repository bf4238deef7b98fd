package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.asker;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.routing.path.BlockingGuards.Blocker;
import org.nonos.mesh.routing.path.BlockingGuards.Symptom;

/** Node 0 is the victim of its first guard. */
class BlockingGuardsTest {

    private static final int SIZE = 10;

    private final MiniMesh mesh = new MiniMesh(SIZE, 2);
    private final Set<NodeId> swallowsData = new HashSet<>();
    private int requests;
    private int guard;
    private List<Integer> others;

    @BeforeEach
    void findTheFirstGuard() {
        NodeId first = visit(SIZE - 1).orElseThrow();
        guard = IntStream.range(1, SIZE)
                .filter(it -> id(it).equals(first))
                .findFirst()
                .orElseThrow();
        others = IntStream.range(1, SIZE - 1).filter(it -> it != guard).boxed().toList();
    }

    @Test
    void aGuardThatMakesTheNextHopLookDeadIsBypassedWithinOneRequestAndNamedAfterTwo() {
        mesh.dropsExtensions.add(guard);

        assertThat(visit(others.get(0))).isPresent();
        assertThat(blockers()).isEmpty();
        assertThat(visit(others.get(1))).isPresent();

        assertThat(blockers()).containsExactly(new Blocker(id(guard), Symptom.DROPS_CIRCUITS));
        assertThat(mesh.acquire(++requests, others.get(2), Set.of()).path().hops())
                .doesNotContain(id(guard));
        assertThat(mesh.facts(0).guards().kept()).isEqualTo(4);
    }

    @Test
    void aGuardThatDropsOnlyDataIsBypassedAtTheNextAttemptAndGetsItsPlaceBackLater() {
        swallowsData.add(id(guard));
        for (int destination : others.subList(0, 2)) {
            assertThat(visit(destination)).isEmpty();
            assertThat(visit(destination)).isPresent();
        }
        assertThat(blockers()).containsExactly(new Blocker(id(guard), Symptom.DROPS_CIRCUITS));

        swallowsData.clear();
        mesh.pass(600_000);

        assertThat(visit(others.get(2))).contains(id(guard));
        assertThat(blockers()).isEmpty();
    }

    @Test
    void aGuardThatStaysLinkedButIgnoresRequestsIsNamedUntilItsLinkEnds() {
        mesh.kill(guard);
        assertThat(visit(others.get(0))).isPresent();
        assertThat(blockers()).isEmpty();

        mesh.pass(30_000);
        assertThat(blockers()).containsExactly(new Blocker(id(guard), Symptom.IGNORES_REQUESTS));

        mesh.give(0, new RoutingInput.LinkDown(id(guard)));
        assertThat(blockers()).isEmpty();
    }

    @Test
    void aGuardThatCannotBeDialledIsNamedOnlyIfOthersReachIt() {
        mesh.give(0, new RoutingInput.RecordSeen(id(guard), mesh.keys.get(guard).publicKey(), List.of("127.0.0.1:1")));
        mesh.give(0, new RoutingInput.LinkDown(id(guard)));
        mesh.give(0, new RoutingInput.DialFailed(id(guard)));
        mesh.give(0, new RoutingInput.DialFailed(id(guard)));
        assertThat(blockers()).isEmpty();

        mesh.forgetSeen();
        assertThat(visit(guard)).isPresent();
        mesh.pass(250);
        assertThat(mesh.effects(0, RoutingEffect.Dial.class))
                .as("a dial would reveal the circuit's origin")
                .isEmpty();
        assertThat(blockers()).isEmpty();
        mesh.give(0, new RoutingInput.DialFailed(id(guard)));

        assertThat(blockers()).containsExactly(new Blocker(id(guard), Symptom.REFUSES_LINK));
    }

    @Test
    void aDeadDestinationMovesNoOtherCircuitAndAccusesNobody() {
        mesh.kill(others.get(0));
        for (int round = 1; round <= 3; round++) {
            assertThat(visit(others.get(0))).isEmpty();
            assertThat(visit(others.get(round))).contains(id(guard));
        }
        assertThat(blockers()).isEmpty();
    }

    @Test
    void noGuardIsDrawnHoweverLongAllOfThemDropCircuits() {
        IntStream.range(1, SIZE).forEach(mesh.dropsExtensions::add);
        for (int round = 0; round < 10; round++) {
            assertThat(visit(others.get(round % 2))).isEmpty();
        }
        assertThat(mesh.facts(0).guards().kept()).isEqualTo(4);
    }

    /** Plays a user who opens one stream, and returns the first hop if an answer came. */
    private Optional<NodeId> visit(int destination) {
        int request = ++requests;
        mesh.give(0, new RoutingInput.Acquire(asker(request), id(destination), Set.of()));
        for (int waited = 0; waited < 10_000 && mesh.lentTo(request).isEmpty(); waited += 250) {
            mesh.pass(250);
        }
        return mesh.lentTo(request).flatMap(circuit -> {
            NodeId firstHop = circuit.path().hops().getFirst();
            boolean answered = !swallowsData.contains(firstHop);
            mesh.give(0, new RoutingInput.CircuitUse(circuit.handle(), 8_192, 12_288, 1));
            if (answered) {
                mesh.give(0, new RoutingInput.CircuitUse(circuit.handle(), 12_288, 12_288, 1));
            } else {
                mesh.pass(FirstAnswer.TIMEOUT_MILLIS + 250);
            }
            mesh.give(0, new RoutingInput.Release(circuit.handle(), CircuitOutcome.SPENT));
            return Optional.of(firstHop).filter(_ -> answered);
        });
    }

    private List<Blocker> blockers() {
        mesh.pass(5_250);
        return mesh.facts(0).guards().blockers();
    }
}
