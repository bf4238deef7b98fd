package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.trust.SimulatedMesh.Node;
import org.nonos.mesh.trust.fee.FeeSettings;

class PrivateTallyTest {

    private static final NodeId LIAR = Nodes.id(2);
    private static final NodeId GUARD = Nodes.id(3);
    private static final TrustSettings SETTINGS = TrustSettings.defaults().with(FeeSettings.DEFAULT);

    private final SimulatedMesh mesh = new SimulatedMesh(1, 1, SETTINGS, TrustLimits.defaults());
    private final Node node = mesh.node(0);

    @ParameterizedTest
    @ValueSource(ints = {4, 20})
    @Tag("slow")
    void everyFrameStatementRingAndScoreIsTheSameWithAndWithoutIt(int size) {
        assertThat(effects(size, true))
                .hasAtLeastOneElementOfType(TrustEffect.Send.class)
                .usingRecursiveComparison()
                .isEqualTo(effects(size, false));
    }

    private static List<TrustLayerEffect> effects(int size, boolean reads) {
        SimulatedMesh mesh = new SimulatedMesh(size, 5, SETTINGS, TrustLimits.defaults());
        Node reader = mesh.node(0);
        mesh.link((a, b) -> a == 0 || b == 0);
        if (reads) {
            tally(reader, mesh.node(1).id(), EvidenceClass.PROOF, 0, 1);
            tally(reader, mesh.node(2).id(), EvidenceClass.RELAY, 200, 1);
        }
        mesh.tellKeys();
        mesh.run(400_000);
        return reader.effects.stream()
                .filter(effect -> !(effect instanceof TrustEffect.Persist
                        || effect instanceof TrustEffect.Reply<?>
                        || effect instanceof TrustEffect.Tallied
                        || effect instanceof TrustEffect.TallyChanged))
                .toList();
    }

    @Test
    void itSurvivesARestartIsExplainedAndDecays() {
        tally(node, LIAR, EvidenceClass.RELAY, 256, 0);
        tally(node, LIAR, EvidenceClass.PROOF, 0, 1);
        node.restart();

        assertThat(scores()).singleElement().matches(it -> it.lied() && !it.doubted() && it.earned() > 0.49);
        assertThat(node.explain(LIAR).reasons().getLast()).contains("PROOF 0 good, 1 bad (last: test)", "asked last");

        node.setClockAhead(2 * SETTINGS.halfLifeMillis());
        mesh.run(600_000);
        assertThat(scores()).singleElement().matches(it -> !it.lied() && it.earned() < 0.13);
    }

    @Test
    void aFullTallyEvictsLiarsLast() {
        PrivateTally tally = new PrivateTally(SETTINGS, 2);
        Step step = new Step(List.of());
        tally.observe(new Observation(LIAR, EvidenceClass.PROOF, 0, 1, ""), 1, step);
        tally.observe(new Observation(GUARD, EvidenceClass.RELAY, 99, 0, ""), 2, step);

        tally.observe(new Observation(Nodes.id(4), EvidenceClass.PROOF, 0, 1, ""), 3, step);
        assertThat(tally.all()).extracting(PrivateScore::node).containsExactlyInAnyOrder(LIAR, Nodes.id(4));

        tally.observe(new Observation(GUARD, EvidenceClass.RELAY, 99, 0, ""), 4, step);
        assertThat(tally.all()).extracting(PrivateScore::node).containsExactlyInAnyOrder(GUARD, Nodes.id(4));
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "300, 1", "1000, 0"})
    void workOnTheLinkAloneReachesTheBestTiers(int items, int tier) {
        node.observe(GUARD, EvidenceClass.UPTIME, 288, 0);
        node.observe(GUARD, EvidenceClass.GOSSIP, items, 0);

        assertThat(node.score(GUARD).tier()).isEqualTo(tier);
    }

    private static void tally(Node at, NodeId subject, EvidenceClass what, int good, int bad) {
        at.give(new TrustInput.ObservedPrivately(
                List.of(new Observation(subject, what, good, bad, "test")), _ -> true));
    }

    private List<PrivateScore> scores() {
        List<PrivateScore> all = new ArrayList<>();
        node.give(new TrustInput.AskTally(all::addAll));
        return all;
    }
}
