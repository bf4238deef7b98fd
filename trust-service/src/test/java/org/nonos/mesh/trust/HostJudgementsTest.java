package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;

class HostJudgementsTest {

    private static final long START = 1_800_000_000_000L;
    private static final long HALF_LIFE = TrustSettings.defaults().halfLifeMillis();
    private static final NodeId PEER = Nodes.id(2);

    private final List<TrustEffect> effects = new ArrayList<>();
    private TrustCore core = start();

    private TrustCore start() {
        Map<String, Write> disk = new LinkedHashMap<>();
        only(TrustEffect.Persist.class)
                .flatMap(it -> it.writes().stream())
                .forEach(write -> disk.put(write.table() + Arrays.toString(write.key()), write));
        TrustCore fresh = new TrustCore(
                TrustSettings.defaults(),
                TrustLimits.defaults(),
                Nodes.RINGS,
                Nodes.BOUND_KEY,
                new Random(42),
                List.copyOf(disk.values()),
                START);
        effects.addAll(fresh.step(new TrustInput.Identified(Nodes.id(1)), START));
        return fresh;
    }

    private void step(TrustInput input) {
        effects.addAll(core.step(input, START));
    }

    private void report(NodeId node) {
        step(new TrustInput.Reported(new PeerReport(node, "It sent a broken order."), _ -> true));
    }

    private <T> Stream<T> only(Class<T> type) {
        return effects.stream().filter(type::isInstance).map(type::cast);
    }

    private List<Integer> toldTiers() {
        return only(TrustEffect.ScoreChanged.class).map(it -> it.score().tier()).toList();
    }

    @Test
    void eachReportCostsATierAndNoneBecomesEvidence() {
        step(new TrustInput.StandingGranted(Set.of(), true));
        step(new TrustInput.LinkUp(PEER));
        for (int i = 0; i < 3; i++) {
            report(PEER);
        }
        effects.addAll(core.step(new TrustInput.Tick(), START + 120_000));
        assertThat(core.scores().level(PEER)).isEqualTo(TrustLevel.DISTRUSTED);
        assertThat(only(TrustEffect.Sign.class)).isEmpty();
        step(new TrustInput.ReportsWithdrawn(PEER, _ -> true));
        assertThat(toldTiers()).containsExactly(1, 5, 6, 7, 1);
    }

    @Test
    void aReportHalvesWhatANodeHasEarnedButRingsIgnoreEveryJudgement() {
        step(new TrustInput.Observed(List.of(new Observation(PEER, EvidenceClass.UPTIME, 288, 0, "probe")), _ -> true));
        double earned = core.scores().of(PEER).score();
        assertThat(core.scores().level(PEER)).isEqualTo(TrustLevel.TRUSTED);
        report(PEER);
        assertThat(core.scores().of(PEER)).isEqualTo(new TrustScore(PEER, TrustLevel.UNSCORED, earned / 2, 5));

        step(new TrustInput.BansChanged(Set.of(PEER)));
        ScoredViews ofRings = new ScoredViews(core.scores(), new EvidenceSet(TrustLimits.defaults()));
        assertThat(ofRings.level(PEER)).isEqualTo(TrustLevel.TRUSTED);
        assertThat(ofRings.score(PEER)).isEqualTo(earned);
    }

    @Test
    void reportsSurviveARestartAndFade() {
        report(PEER);
        report(PEER);
        core = start();
        assertThat(core.scores().all(Set.of())).extracting(TrustScore::tier).containsExactly(6);
        assertThat(core.scores().explain(PEER, START).reasons().getFirst()).contains("2 reports", "broken order");
        effects.addAll(core.step(new TrustInput.Tick(), START + HALF_LIFE));
        effects.addAll(core.step(new TrustInput.Tick(), START + 3 * HALF_LIFE));
        assertThat(toldTiers()).containsExactly(5, 6, 5, 4);
    }

    @Test
    void aBannedStrangerIsDistrustedUntilTheBanEnds() {
        step(new TrustInput.BansChanged(Set.of(PEER)));
        assertThat(core.scores().all(Set.of()))
                .containsExactly(new TrustScore(PEER, TrustLevel.DISTRUSTED, 0, 7, false, true));
        assertThat(core.scores().scoreNow(PEER, START)).isNegative();
        step(new TrustInput.BansChanged(Set.of()));
        assertThat(toldTiers()).containsExactly(7, 4);
        assertThat(core.scores().all(Set.of())).isEmpty();
    }

    @Test
    void theFaintestReportMakesRoom() {
        report(PEER);
        report(PEER);
        for (int i = 0; i < HostJudgements.MAX_REPORTED; i++) {
            report(new NodeId(Hashes.sha256(new ByteWriter().u32(i).toArray())));
        }
        core = start();
        assertThat(core.scores().all(Set.of()))
                .hasSize(HostJudgements.MAX_REPORTED)
                .anyMatch(it -> it.node().equals(PEER));
    }
}
