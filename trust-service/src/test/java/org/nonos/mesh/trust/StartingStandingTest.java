package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.TrustLevel;

class StartingStandingTest {
    private static final NodeId PEER = Nodes.id(2);
    private static final long START = 1_700_000_000_000L;
    private final List<TrustEffect> effects = new ArrayList<>();
    private TrustCore core;

    private void start(Set<NodeId> named, boolean closed) {
        List<Write> disk = only(TrustEffect.Persist.class)
                .flatMap(it -> it.writes().stream())
                .toList();
        effects.clear();
        core = new TrustCore(
                TrustSettings.defaults(),
                TrustLimits.defaults(),
                Nodes.RINGS,
                Nodes.BOUND_KEY,
                new Random(42),
                disk,
                START);
        step(new TrustInput.Identified(Nodes.id(1)));
        step(new TrustInput.StandingGranted(named, closed));
        step(new TrustInput.LinkUp(PEER));
    }

    private void step(TrustInput input) {
        effects.addAll(core.step(input, START));
    }

    private <T> Stream<T> only(Class<T> type) {
        return effects.stream().filter(type::isInstance).map(type::cast);
    }

    private List<Integer> toldTiers() {
        return only(TrustEffect.ScoreChanged.class).map(it -> it.score().tier()).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberOrANamedPeerHasAFastTierWhileItIsLinked(boolean closed) {
        start(closed ? Set.of() : Set.of(PEER), closed);
        assertThat(core.scores().all(Set.of()))
                .containsExactly(new TrustScore(PEER, TrustLevel.TRUSTED, 0, 1, true, false));
        step(new TrustInput.LinkDown(PEER, true));
        step(new TrustInput.LinkUp(PEER));
        step(new TrustInput.Detached());
        assertThat(toldTiers()).containsExactly(1, 4, 1, 4);
    }

    @Test
    void aStrangerGainsNothingAndTheOperatorSeesWhatIsMissing() {
        start(Set.of(Nodes.id(3)), false);
        assertThat(toldTiers()).isEmpty();
        assertThat(core.scores().explain(PEER, START).reasons()).anyMatch(it -> it.contains("0.050 is still missing"));
    }

    @Test
    void theStandingGivesNoEvidenceNoCreditAndNoPlaceInARing() {
        start(Set.of(), true);
        effects.addAll(core.step(new TrustInput.Tick(), START + 120_000));
        assertThat(only(TrustEffect.Sign.class)).isEmpty();
        assertThat(core.scores().scoreNow(PEER, START)).isZero();
        assertThat(core.scores().level(PEER)).isEqualTo(TrustLevel.UNSCORED);
    }

    @Test
    void oneInvalidProofAmongManyValidOnesEndsItAcrossRestarts() {
        start(Set.of(), true);
        step(new TrustInput.Observed(
                List.of(new Observation(PEER, EvidenceClass.PROOF, 1_000, 1, "invalid-item")), _ -> true));
        assertThat(toldTiers()).containsExactly(1, 4);
        start(Set.of(PEER), true);
        assertThat(toldTiers()).isEmpty();
        assertThat(core.scores().explain(PEER, START).reasons().getFirst()).contains("has sent an invalid proof");
    }
}
