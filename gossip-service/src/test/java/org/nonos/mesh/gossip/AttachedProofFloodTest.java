package org.nonos.mesh.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gossip.GossipNetwork.Node;
import org.nonos.mesh.proof.budget.VerificationCost;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipItem;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Attached proofs in virtual time. A publisher, a relay and a reader form a line, and trust each other. */
class AttachedProofFloodTest {

    private static final GossipLimits LIMITS = GossipLimits.defaults();
    private static final long SPAN_MILLIS = 60_000;
    private static final int TIER = 1;

    /** The second verifier stands for a machine that is five times slower. */
    @ParameterizedTest
    @ValueSource(longs = {10, 50})
    @Tag("slow")
    void aFloodOfValidJunkNeitherDelaysATrustedPublisherNorTakesMoreThanATenthOfACore(long verifyMillis) {
        Line quiet = new Line(verifyMillis);
        Line flooded = new Line(verifyMillis);
        long quietMillis = quiet.p99(0);
        long floodedMillis = flooded.p99(10);
        double share = (double) (flooded.relay.workMillis - quiet.relay.workMillis) / SPAN_MILLIS;

        System.out.printf(
                "%d ms a proof: p99 %d ms quiet, %d ms flooded; junk took %.3f of a core%n",
                verifyMillis, quietMillis, floodedMillis, share);
        assertThat(floodedMillis).isLessThanOrEqualTo(2 * quietMillis);
        assertThat(share).isBetween(0.05, 0.1);
        assertThat(flooded.relay.refusals).containsKey("slow-proofs-full");
        assertThat(flooded.relay.penalties).isEmpty();
        assertThat(flooded.reader.penalties).isEmpty();
    }

    @Test
    void aStrangersValidProofTravelsAndEarnsNothing() {
        Line line = new Line(10);
        Node stranger = line.stranger();
        Bytes32 id = line.push(stranger, line.proof(stranger, GossipNetwork.GOOD));
        line.network.run(SPAN_MILLIS);

        assertThat(line.reader.delivered).containsKey(id);
        assertThat(line.relay.observations).noneMatch(seen -> seen.subject().equals(stranger.id));
        assertThat(line.relay.brought).doesNotContain(stranger.id);
    }

    @Test
    void falseProofsInHerNameAreBlamedOnTheirSenderAndLeaveHerBudgetAlone() {
        Line line = new Line(10);
        Node forger = line.stranger();
        List<Bytes32> forged = Stream.generate(() -> line.push(forger, line.proof(line.publisher, GossipNetwork.BAD)))
                .limit(300)
                .toList();
        List<Bytes32> hers = line.burst(60);
        line.network.run(5_000);

        assertThat(line.relay.delivered.keySet()).containsAll(hers).doesNotContainAnyElementsOf(forged);
        assertThat(line.reader.verified).doesNotContainAnyElementsOf(forged);
        assertThat(line.relay.penalties).containsOnlyKeys(forger.id);
    }

    @Test
    void whatExceedsHerBudgetTakesTheSlowLane() {
        Line line = new Line(10);
        List<Bytes32> hers = line.burst(300);
        line.network.run(SPAN_MILLIS);

        long budget = LIMITS.verification().workOf(TIER).burstUnits() / VerificationCost.ATTACHED_PROOF_UNITS;
        assertThat(hers.stream().filter(line.relay.delivered::containsKey).count())
                .isEqualTo(budget + SlowProofs.MAX_PENDING_PER_PEER);
        assertThat(line.relay.penalties).isEmpty();
    }

    @Test
    void aPeerWithoutAllowanceCannotHoldHerProofBackByBringingItFirst() {
        Line line = new Line(10);
        Node stranger = line.stranger();
        for (int i = 0; i < 130; i++) {
            line.push(stranger, line.proof(line.publisher, GossipNetwork.RINGED));
        }
        GossipItem hers = line.proof(line.publisher, GossipNetwork.GOOD);
        line.push(stranger, hers);
        line.network.run(20);
        line.push(line.publisher, hers);
        line.network.run(50);

        assertThat(line.relay.delivered).containsKey(hers.id());
    }

    private static final class Line {
        final GossipNetwork network = new GossipNetwork(48);
        final Node publisher = network.add(LIMITS);
        final Node relay = network.add(LIMITS);
        final Node reader = network.add(LIMITS);

        /** A receipt of each opens the fast lane, so no tier's delay hides what the flood costs. */
        Line(long verifyMillis) {
            network.verifyMillis = verifyMillis;
            network.link(publisher, relay, 10);
            network.link(relay, reader, 10);
            network.tierForAll(TIER);
            network.nodes.forEach(node -> network.publish(node, network.good(GossipKind.RECEIPT, 300, node)));
            network.run(10_000);
        }

        /** It sends only what the test pushes. */
        Node stranger() {
            Node stranger = network.add(LIMITS);
            network.link(stranger, relay, 10);
            network.run(100);
            stranger.sends = (_, _) -> false;
            return stranger;
        }

        GossipItem proof(Node claimed, byte verdict) {
            byte[] payload = network.item(GossipKind.ATTACHED_PROOF, 1_500, verdict, claimed.index)
                    .payload();
            System.arraycopy(claimed.id.toArray(), 0, payload, 3, Bytes32.LENGTH);
            return new GossipItem(GossipKind.ATTACHED_PROOF, payload);
        }

        Bytes32 push(Node from, GossipItem item) {
            from.transmit(relay.id, new GossipFrame.Push(List.of(item), 0));
            return item.id();
        }

        List<Bytes32> burst(int count) {
            return Stream.generate(() -> push(publisher, proof(publisher, GossipNetwork.GOOD)))
                    .limit(count)
                    .toList();
        }

        /** She publishes five proofs a second, and each flooder sends twenty. A proof that never arrives counts as the slowest. */
        long p99(int flooders) {
            List<Node> strangers =
                    Stream.generate(this::stranger).limit(flooders).toList();
            Map<Bytes32, Long> published = new HashMap<>();
            for (long at = 0; at < SPAN_MILLIS; at += 50) {
                strangers.forEach(stranger -> push(stranger, proof(stranger, GossipNetwork.GOOD)));
                if (at % 200 == 0) {
                    published.put(network.publish(publisher, proof(publisher, GossipNetwork.GOOD)), network.now());
                }
                network.run(50);
            }
            return GossipNetwork.percentile(
                    published.entrySet().stream()
                            .map(each -> reader.delivered.getOrDefault(each.getKey(), Long.MAX_VALUE) - each.getValue())
                            .sorted()
                            .toList(),
                    0.99);
        }
    }
}
