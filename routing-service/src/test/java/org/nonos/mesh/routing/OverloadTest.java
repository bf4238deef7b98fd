package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.asker;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.circuit.CircuitOutcome;
import org.nonos.mesh.protocol.identity.NodeId;

/** Four nodes ask each other for circuits, while handshakes take the processor time that they do on a starved machine. */
@Tag("slow")
class OverloadTest {

    private static final int SIZE = 4;
    private static final int HANDSHAKE_MILLIS = 400;
    private static final int PHASE_SECONDS = 120;

    /** Each of a circuit's three handshakes has two ends. */
    private static final int CAPACITY = SIZE * PHASE_SECONDS * 1_000 / (6 * HANDSHAKE_MILLIS);

    private final MiniMesh mesh = new MiniMesh(SIZE, 1);
    private int requests;

    private record Phase(int asked, int served, int failedBuilds) {}

    @Test
    void usefulWorkStaysNearTheCapacityAsTheLoadRisesAndAllIsServedAfterwards() {
        IntStream.range(0, SIZE).forEach(node -> mesh.chargeHandshakes(node, HANDSHAKE_MILLIS));
        for (int perTenSeconds : new int[] {5, 10, 40}) {
            Phase phase = run(perTenSeconds);
            System.out.println("capacity " + CAPACITY + ", " + phase);
            assertThat(phase.asked()).isGreaterThan(CAPACITY);
            assertThat(phase.served()).as(phase.toString()).isGreaterThan(CAPACITY / 2);
            assertThat(phase.failedBuilds()).as(phase.toString()).isLessThan(phase.served() / 2);
        }

        IntStream.range(0, SIZE).forEach(node -> mesh.chargeHandshakes(node, 0));
        mesh.pass(61_000);
        Phase recovered = run(5);
        assertThat(recovered.served()).isEqualTo(recovered.asked());
        assertThat(recovered.failedBuilds()).isZero();
    }

    @Test
    void aNodeThatIsSlowItselfBlamesNoRelay() {
        mesh.chargeHandshakes(0, 20_000);
        mesh.give(0, new RoutingInput.Acquire(asker(1), id(1), Set.of()));
        mesh.give(0, new RoutingInput.Acquire(asker(2), id(2), Set.of()));
        mesh.pass(90_000);

        assertThat(mesh.effects(0, RoutingEffect.BuildFailed.class)).isNotEmpty();
        assertThat(mesh.effects(0, RoutingEffect.Observe.class)).isEmpty();
    }

    @Test
    void anOverloadedNodeTriesEachPathTwiceBeforeItInvolvesOtherRelays() {
        MiniMesh larger = new MiniMesh(12, 1);
        larger.kill(1);
        larger.chargeHandshakes(0, 1_000);
        larger.give(0, new RoutingInput.Acquire(asker(1), id(1), Set.of()));
        larger.pass(30_000);

        List<NodeId> middles = larger.effects(0, RoutingEffect.ExtendOrigin.class).stream()
                .map(RoutingEffect.ExtendOrigin::nextHop)
                .filter(hop -> !hop.equals(id(1)))
                .toList();
        assertThat(middles).hasSizeGreaterThan(2);
        assertThat(middles.get(1)).isEqualTo(middles.get(0));
        assertThat(middles.get(2)).isNotEqualTo(middles.get(0));
        assertThat(larger.effects(0, RoutingEffect.Observe.class))
                .hasSize(Math.ceilDiv(
                        larger.effects(0, RoutingEffect.BuildFailed.class).size(), 2));
    }

    @Test
    void aLineThatIsMerelySlowGetsLongerTimeoutsButNoFewerBuilds() {
        BuildPace pace = new BuildPace(MiniMesh.LIMITS);
        pace.hopAnswered(1_500, 0);
        assertThat(pace.hopMillis(0)).isEqualTo(6_000);
        assertThat(pace.maxBuilding(0)).isEqualTo(MiniMesh.LIMITS.maxBuilding());
        assertThat(pace.maxQueuedMillis(0)).isEqualTo(CreateResponder.MOST_QUEUED_MILLIS);

        pace.timedOut(false, 0);
        assertThat(pace.maxBuilding(0)).isEqualTo(2);
        assertThat(pace.hopMillis(60_000)).isEqualTo(MiniMesh.LIMITS.hopMillis());
    }

    /** Each node asks at this rate, and uses each circuit up. */
    private Phase run(int perTenSeconds) {
        int first = requests;
        int served = 0;
        int failed = 0;
        mesh.forgetSeen();
        for (int round = 0; round < PHASE_SECONDS * perTenSeconds / 10; round++) {
            for (int node = 0; node < SIZE; node++) {
                int destination = (node + 1 + round % (SIZE - 1)) % SIZE;
                mesh.give(node, new RoutingInput.Acquire(asker(++requests), id(destination), Set.of()));
            }
            mesh.pass(10_000 / perTenSeconds);
            for (int node = 0; node < SIZE; node++) {
                var lent = mesh.lent(node);
                served += lent.size();
                failed += mesh.effects(node, RoutingEffect.BuildFailed.class).size();
                mesh.seen.get(node).clear();
                for (LentCircuit circuit : lent) {
                    mesh.give(node, new RoutingInput.Release(circuit.handle(), CircuitOutcome.SPENT));
                }
            }
        }
        return new Phase(requests - first, served, failed);
    }
}
