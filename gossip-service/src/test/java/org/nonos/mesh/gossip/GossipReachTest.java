package org.nonos.mesh.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.SaltedIds;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Peers that are new, far out or of another version hear what the others hear. */
class GossipReachTest {

    private static final GossipLimits LIMITS = GossipLimits.defaults();

    private final GossipNetwork network = new GossipNetwork(16);
    private final GossipNetwork.Node near = network.add(LIMITS);

    @Test
    void allOf256LinksHearWithinSecondsThoughTheTrustedFillTheView() {
        leaves(256).subList(0, 100).forEach(leaf -> near.tell(new GossipInput.Tier(leaf.id, 0)));
        for (GossipKind kind : GossipKind.values()) {
            Bytes32 id = publish(near, kind);
            network.run(3_000);
            assertThat(network.holders(id)).as("%s", kind).isEqualTo(257);
        }
    }

    @Test
    void strangersHaveTheirShareOfAQuarterOfTheView() {
        network.add(39, LIMITS);
        Peers peers = new Peers(LIMITS);
        TrustView trust = new TrustView(LIMITS);
        network.nodes.forEach(node -> peers.add(node.id, 10, false));
        network.nodes.subList(0, 20).forEach(node -> trust.setTier(node.id, 0));
        MeshView view = new MeshView(LIMITS, peers, trust, new Salts(1));
        List<PeerState> strangers = new ArrayList<>();
        for (int period = 0; period < 400; period++) {
            List<PeerState> members = view.members(period * MeshView.PERIOD_MILLIS);
            List<PeerState> drawn = members.stream()
                    .filter(peer -> !trust.isWellTrusted(peer.id))
                    .toList();
            assertThat(members).hasSize(16);
            assertThat(drawn).hasSizeLessThanOrEqualTo(4);
            strangers.addAll(drawn);
        }
        assertThat(strangers).as("400 * 4 * 20 / 40, within four deviations").hasSizeBetween(720, 880);
        assertThat(Set.copyOf(strangers)).hasSize(20);
    }

    @Test
    void theOnlyLinkBetweenTwoCrowdsCarriesUrgentItemsWithinSeconds() {
        network.add(39, LIMITS);
        for (List<GossipNetwork.Node> crowd : List.of(network.nodes.subList(0, 20), network.nodes.subList(20, 40))) {
            crowd.forEach(a -> crowd.forEach(b -> network.link(a, b, 10)));
        }
        network.link(network.nodes.get(19), network.nodes.get(39), 50);
        network.tierForAll(0);
        network.run(60_000);
        for (int i = 0; i < 100; i++) {
            Bytes32 id = publish(near, GossipKind.MANIFEST);
            network.run(i < 2 ? 12_000 : 2_000);
            assertThat(network.holders(id)).as("item %d", i).isEqualTo(40);
        }
    }

    @Test
    void aLinkThatIsNoNeighboursHearsOfMoreItemsThanAreKept() {
        GossipNetwork.Node far = leaves(12).getLast();
        far.transmit(near.id, new GossipFrame.Choke());
        network.tierForAll(0);
        for (int i = 0; i < 2 * LIMITS.recentPerLane() + 1; i++) {
            network.run(50);
            publish(near, GossipKind.EVIDENCE);
        }
        network.run(2 * Rounds.ROUND_MILLIS + 1_000);
        assertThat(far.delivered).hasSameSizeAs(near.delivered);
    }

    @Test
    void aRollLineIsAnnouncedOnceAndSentOnlyToWhoAsks() {
        List<GossipNetwork.Node> leaves = leaves(2);
        GossipNetwork.Node quiet = leaves.getFirst();
        quiet.sends = (_, _) -> false;
        List<GossipFrame> toQuiet = new ArrayList<>();
        near.sends = (peer, frame) -> !peer.equals(quiet.id) || toQuiet.add(frame);
        Bytes32 id = publish(near, GossipKind.ROLL_LINE);
        network.run(600_000);
        assertThat(toQuiet).containsExactly(new GossipFrame.Announce(List.of(SaltedIds.of(quiet.salt, id))));
        assertThat(leaves.getLast().delivered).containsKey(id);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 12})
    void aPeerThatNamesNoKindsHearsOfTheFirstEightOnly(int otherLinks) {
        leaves(otherLinks);
        publish(near, GossipKind.ROLL_LINE);
        Bytes32 before = publish(near, GossipKind.LINK_STATE);
        network.run(600_000);
        GossipNetwork.Node old = network.add(LIMITS);
        old.sends = (_, frame) -> !(frame instanceof GossipFrame.Kinds);
        network.link(near, old, 10);
        network.run(20_000);
        publish(near, GossipKind.ROLL_LINE);
        Bytes32 after = publish(near, GossipKind.SLASHING);
        GossipNetwork.Node current = leaves(1).getFirst();
        network.run(600_000);
        assertThat(old.delivered).containsOnlyKeys(before, after);
        assertThat(current.delivered).hasSize(4);
    }

    @Test
    void aPeerThatWasCutOffFromItsGatewayCatchesUp() {
        GossipNetwork.Node peer = leaves(1).getFirst();
        peer.tell(new GossipInput.Detached());
        Bytes32 missed = publish(near, GossipKind.MANIFEST);
        network.run(60_000);
        peer.tell(new GossipInput.LinkUp(near.id, 20_000));
        Bytes32 line = publish(peer, GossipKind.ROLL_LINE);
        network.run(5_000);
        assertThat(peer.delivered).containsKey(missed);
        assertThat(near.delivered).containsKey(line);
    }

    @Test
    void whatWasPulledWhileTheQueueWasFullIsAnnouncedAgain() {
        for (int i = 0; i < 12; i++) {
            network.publish(near, network.good(GossipKind.MANIFEST, 60_000, near));
        }
        network.run(100);
        GossipNetwork.Node peer = leaves(1).getFirst();
        network.run(30_000);
        assertThat(near.report().shedItems()).isPositive();
        assertThat(peer.delivered).hasSize(12);
    }

    @Test
    void anEagerLinkThatBringsNothingGivesWayToOneThatDoes() {
        GossipNetwork.Node busy = leaves(4).getLast();
        List<NodeId> unchoked = new ArrayList<>();
        near.sends = (peer, frame) -> !(frame instanceof GossipFrame.Unchoke) || unchoked.add(peer);
        for (int i = 0; i < 100; i++) {
            publish(busy, GossipKind.MANIFEST);
            network.run(1_000);
        }
        assertThat(unchoked).containsExactly(busy.id);
        assertThat(near.report().eagerPeers()).isEqualTo(LIMITS.eagerLinks());
    }

    @Test
    void announcementsAreForgottenByAgeAndAtTheirLimit() {
        AnnouncedIds ids = new AnnouncedIds(20);
        ids.add(-1, 0, 0);
        ids.add(0, 100, AnnouncedIds.KEPT_MILLIS);
        assertThat(ids.pull(-1)).isEmpty();
        for (int i = 1; i <= 20; i++) {
            assertThat(ids.pull(0)).isPresent();
            ids.add(i, 100L + i, AnnouncedIds.KEPT_MILLIS);
        }
        assertThat(ids.pull(0)).isEmpty();
        for (int i = 1; i <= 20; i++) {
            assertThat(ids.pull(i).orElseThrow().ours).isEqualTo(100L + i);
        }
    }

    private List<GossipNetwork.Node> leaves(int count) {
        List<GossipNetwork.Node> leaves = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            leaves.add(network.add(LIMITS));
            network.link(near, leaves.getLast(), 10);
        }
        network.run(100);
        return leaves;
    }

    private Bytes32 publish(GossipNetwork.Node node, GossipKind kind) {
        return network.publish(node, network.good(kind, 200, node));
    }
}
