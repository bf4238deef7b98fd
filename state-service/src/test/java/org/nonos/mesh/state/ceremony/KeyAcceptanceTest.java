package org.nonos.mesh.state.ceremony;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.ceremony.CeremonyTally.State;

/** Turns 0 to 2 are of phase 1, turns 3 to 5 of phase 2, each in the order Ada, Ben, Cleo. */
class KeyAcceptanceTest {

    private static final NodeId ADA = new NodeId(number(1));
    private static final NodeId BEN = new NodeId(number(2));
    private static final NodeId CLEO = new NodeId(number(3));
    private static final Plan PLAN = new Plan(number(7), 4, 10, List.of(ADA, BEN, CLEO));

    private static Bytes32 number(int number) {
        return Bytes32.of(ByteBuffer.allocate(32).putInt(28, number).array());
    }

    private static CeremonyTally standing(State state, int... turns) {
        List<Offer> chain = java.util.Arrays.stream(turns)
                .mapToObj(turn -> new Offer(number(10 + turn), turn, number(9), PLAN.participant(turn), 1, 1))
                .toList();
        return new CeremonyTally(state, chain, List.of(), Optional.empty());
    }

    private static boolean accepts(NodeId self, Set<NodeId> trusted, int... turns) {
        return KeyAcceptance.accepts(standing(State.COMPLETE, turns), PLAN, self, () -> trusted);
    }

    @Test
    void whoContributedToBothPhasesNeedsNobody() {
        CeremonyTally standing = standing(State.COMPLETE, 0, 3);

        assertThat(KeyAcceptance.accepts(standing, PLAN, ADA, () -> {
                    throw new IllegalStateException("nobody is to be asked");
                }))
                .isTrue();
    }

    @Test
    void aTrustedPeerInEachPhaseIsEnoughAndOneInOnePhaseIsNot() {
        assertThat(accepts(CLEO, Set.of(ADA, BEN), 0, 4)).isTrue();
        assertThat(accepts(CLEO, Set.of(ADA), 0, 4)).isFalse();
        assertThat(accepts(CLEO, Set.of(BEN), 0, 4)).isFalse();
        assertThat(accepts(CLEO, Set.of(), 0, 4)).isFalse();
    }

    @Test
    void oneOwnPhaseAndOneOfATrustedPeerMakeBoth() {
        assertThat(accepts(ADA, Set.of(BEN), 0, 4)).isTrue();
        assertThat(accepts(ADA, Set.of(CLEO), 0, 4)).isFalse();
    }

    @Test
    void aCeremonyThatIsNotCompleteHasNoKey() {
        for (State state : List.of(State.RUNNING, State.FAILED)) {
            assertThat(KeyAcceptance.accepts(standing(state, 0, 3), PLAN, ADA, () -> Set.of(ADA, BEN, CLEO)))
                    .isFalse();
        }
    }
}
