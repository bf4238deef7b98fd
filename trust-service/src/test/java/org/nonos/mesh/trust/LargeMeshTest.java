package org.nonos.mesh.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.trust.ring.RingFigures;

/** Beyond a few nodes, trust is quiet: statements come in rare batches, one peer is asked a round, one ring serves all. */
@Tag("slow")
class LargeMeshTest {

    private static final long HOUR = 3_600_000;
    private static final long SEED = 21;

    @Test
    void aDayCostsFewStatementsFramesAndRingsAndAllStillLearnEverything() {
        int size = 40;
        SimulatedMesh mesh = mesh(size, 8, true);
        mesh.run(HOUR);
        mesh.nodes().forEach(node -> {
            node.effects.clear();
            node.ticks = 0;
        });
        mesh.run(24 * HOUR);

        assertThat(count(mesh, TrustEffect.Sign.class))
                .as("20 batches an hour in all")
                .isBetween(16L * size, 24L * 20 * StatementRules.BATCH);
        assertThat(count(mesh, TrustEffect.Publish.class)).isZero();
        assertThat(count(mesh, TrustEffect.Penalise.class)).isZero();
        assertThat(count(mesh, TrustEffect.PublishRing.class)).as("22.5 epochs").isBetween(22L, 26L);
        assertThat(count(mesh, TrustEffect.AdvertiseRoot.class)).isLessThanOrEqualTo(12L * size);
        assertThat(count(mesh, TrustEffect.Send.class) / size / 24).isLessThan(100);
        assertThat(mesh.nodes()).allSatisfy(node -> {
            assertThat(node.ticks / 24).isLessThan(80);
            assertThat(node.state().records()).isEqualTo(16 * size);
            assertThat(node.state().trusted())
                    .as("each trusts other neighbours")
                    .isEqualTo(16);
            assertThat(node.state().rings()).isEqualTo(new RingFigures(size, 1, 0, size, false));
        });
    }

    @Test
    void graveNegativesAreGossipedAtOnceAndOthersAreNot() {
        SimulatedMesh mesh = mesh(20, 2, true);
        mesh.run(120_000);
        mesh.node(0).observe(mesh.node(1).id(), EvidenceClass.RELAY, 0, 50);
        mesh.node(0).observe(mesh.node(2).id(), EvidenceClass.GOSSIP, 500, 1);
        mesh.run(2_000);
        assertThat(count(mesh, TrustEffect.Publish.class)).isZero();

        for (int offences = 1; offences <= 16; offences++) {
            mesh.node(0).observe(mesh.node(3).id(), EvidenceClass.PROOF, 0, 1);
            mesh.run(2_000);
            assertThat(count(mesh, TrustEffect.Publish.class))
                    .as("at 1, 2, 4, 8, 16")
                    .isEqualTo(Integer.toBinaryString(offences).length());
        }
    }

    @Test
    void amongHundredsAnOffenceIsStatedAtOnceAndLeftToReconciliation() {
        SimulatedMesh mesh = mesh(20, 2, true);
        SimulatedMesh.Node witness = mesh.node(0);
        IntStream.range(5_000, 5_000 + Pace.GOSSIPING_MESH)
                .mapToObj(Nodes::id)
                .forEach(id -> witness.give(new TrustInput.KeyTold(id, Nodes.proofKey(id))));
        mesh.run(120_000);

        witness.observe(mesh.node(3).id(), EvidenceClass.PROOF, 0, 1);
        mesh.run(2_000);
        assertThat(witness.state().records()).isEqualTo(1);

        mesh.run(HOUR);
        assertThat(count(mesh, TrustEffect.Publish.class)).isZero();
        assertThat(mesh.node(1).explain(mesh.node(3).id()).issuers()).isPositive();
    }

    @Test
    void evidenceOfIssuersThatWouldFindNoPlaceIsNotAskedFor() {
        SimulatedMesh mesh = new SimulatedMesh(
                2, SEED, TrustSettings.defaults(), new TrustLimits(16, 4, 8, 131_072, 8, 8, 8, 8, 8, 4, 10));
        for (int issuer = 10; issuer < 18; issuer++) {
            mesh.node(issuer % 2)
                    .give(new TrustInput.GossipIn(Nodes.evidence(Nodes.key(issuer), Nodes.id(9), 0, 1, 1, 1, 0)
                            .encode()));
        }
        mesh.link((a, b) -> true);
        mesh.run(240_000);

        assertThat(mesh.roots()).hasSize(2);
        assertThat(mesh.node(0).effects.stream()
                        .filter(TrustEffect.Send.class::isInstance)
                        .map(it -> ((TrustEffect.Send) it).message()))
                .contains(TrustMessage.SUMMARY)
                .doesNotContain(TrustMessage.HAVE, TrustMessage.RECORDS);
    }

    @Test
    void anIssuerFillsFewRegistersHoweverManyNodesWorkForIt() {
        SimulatedMesh mesh = mesh(20, 0, true);
        IntStream.range(0, 100).forEach(i -> mesh.node(0).observe(Nodes.id(i), EvidenceClass.RELAY, 100, 0));
        mesh.run(12 * HOUR);

        assertThat(mesh.node(0).state().records()).isEqualTo(StatementRules.FRESH_REGISTERS);
    }

    /** As a node of an earlier release does, it sends pages and waits for pages. */
    @Test
    void aPeerThatKeepsNoRoundsIsToldToo() {
        SimulatedMesh mesh = new SimulatedMesh(21, SEED, TrustSettings.defaults(), TrustLimits.defaults());
        mesh.tellKeys(20);
        mesh.node(0)
                .give(new TrustInput.GossipIn(
                        Nodes.evidence(Nodes.key(1), Nodes.id(2), 0, 1, 1, 1, 0).encode()));
        mesh.node(20)
                .give(new TrustInput.GossipIn(
                        Nodes.evidence(Nodes.key(2), Nodes.id(1), 0, 1, 1, 1, 0).encode()));
        mesh.link((a, b) -> Math.abs(a - b) == 20);
        mesh.run(30_000);

        assertThat(mesh.node(20).state().records()).isEqualTo(2);
        assertThat(mesh.node(0).state().records()).isEqualTo(2);
    }

    @Test
    void skippingIdleTicksChangesNothing() {
        for (int size : new int[] {4, 18}) {
            assertThat(history(size, true)).hasSizeGreaterThan(1_000).isEqualTo(history(size, false));
        }
    }

    private static List<String> history(int size, boolean skipsIdleTicks) {
        SimulatedMesh mesh = mesh(size, 2, skipsIdleTicks);
        List<String> history = new ArrayList<>();
        mesh.nodes()
                .forEach(node -> node.watcher = effect ->
                        history.add(mesh.nowMillis() + " " + node.id().key().hex() + " "
                                + (effect instanceof TrustEffect.Send send
                                        ? Arrays.hashCode(send.payload())
                                        : effect.getClass().getSimpleName())));
        Random random = new Random(SEED);
        mesh.run(500);
        for (int round = 0; round < 60; round++) {
            SimulatedMesh.Node node = mesh.node(random.nextInt(size));
            NodeId other = mesh.node(random.nextInt(size)).id();
            switch (round % 10) {
                case 0 -> node.give(new TrustInput.LinkDown(other, false));
                case 1 -> node.give(new TrustInput.KeyGone(other));
                case 2 -> node.observe(other, EvidenceClass.PROOF, 0, 1);
                default -> node.observe(other, EvidenceClass.RELAY, 100, random.nextInt(2));
            }
            mesh.run(1_000L * random.nextInt(400));
        }
        return history.stream().sorted().toList();
    }

    /** On a circle, each linked with so many on either side. */
    private static SimulatedMesh mesh(int size, int reach, boolean skipsIdleTicks) {
        System.out.println("LargeMeshTest seed " + SEED);
        SimulatedMesh mesh =
                new SimulatedMesh(size, SEED, TrustSettings.defaults(), TrustLimits.defaults(), skipsIdleTicks);
        mesh.tellKeys();
        mesh.link((a, b) -> Math.min(Math.abs(a - b), size - Math.abs(a - b)) <= reach);
        return mesh;
    }

    private static long count(SimulatedMesh mesh, Class<? extends TrustEffect> kind) {
        return mesh.nodes().stream()
                .flatMap(node -> node.effects.stream())
                .filter(kind::isInstance)
                .count();
    }
}
