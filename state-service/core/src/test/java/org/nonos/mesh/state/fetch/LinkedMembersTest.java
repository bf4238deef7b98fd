package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.SimulatedMesh.Node;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.message.SwarmOffer;
import org.nonos.mesh.state.swarm.PeerOffers;

/** The fetching nodes are linked in a chain, and the publisher needs 3.4 s for one copy. All time is virtual. */
@Tag("slow")
class LinkedMembersTest {

    private static final long SEED = Long.getLong("mesh.seed", 66);
    private static final int BYTES = 2 * 1_024 * 1_024;

    private final SimulatedMesh mesh = new SimulatedMesh(SEED, 13);
    private final Node publisher = mesh.nodes.getFirst();
    private final List<Node> crowd = mesh.nodes.subList(1, 13);
    private final List<Node> early = crowd.subList(0, 2);
    private final List<Node> others = crowd.subList(2, 12);
    private final Node first = crowd.getFirst();
    private final Node neighbour = crowd.get(1);
    private final SharedLine line = new SharedLine(mesh.time, SEED, 5, 50);
    private final byte[] content = new byte[BYTES];
    private Bytes32 capsule;

    LinkedMembersTest() {
        System.out.println("LinkedMembersTest runs with -Dmesh.seed=" + SEED);
        mesh.random.nextBytes(content);
        crowd.forEach(node -> mesh.link(publisher, node));
        for (int i = 1; i < crowd.size(); i++) {
            mesh.link(crowd.get(i - 1), crowd.get(i));
        }
        capsule = publisher.publish("release", content);
        mesh.run(1_000);
        publisher.uplink = line;
    }

    @Test
    void fetchesThatReachNoHolderFindTheSwarmThroughEachOther() {
        mesh.gossip = false;
        others.forEach(node -> mesh.cut(node, publisher));

        fetch(crowd);

        assertCompleteWithin(crowd, 12_000);
        assertThat(line.sentBytes()).isLessThan(2L * BYTES);
        assertThat(mesh.nodes).allMatch(node -> node.complaints().isEmpty());
    }

    @Test
    void latecomersDoNotBeginWithRequestsThatTheHolderMustDecline() {
        others.forEach(node -> mesh.link(node, first));
        fetch(early);
        mesh.run(2_000);
        publisher.seen.clear();

        fetch(others);

        assertCompleteWithin(crowd, 12_000);
        // Without the peers' offers, each of a fetch's three legs begins with at least four such requests.
        assertThat(effects(publisher, StateEffect.Counted.class)
                        .filter(new StateEffect.Counted(StateEffect.Happening.SHARD_DECLINED, 1)::equals))
                .hasSizeLessThan(6 * others.size());
    }

    @Test
    void aReaderIgnoresAnOfferThatOnlyItsNodeWasSent() {
        fetch(others.subList(8, 10));
        mesh.run(1_000);
        inviteFirst();

        first.step(new StateInput.Fetch(capsule, FetchOptions.DEFAULT, true, _ -> true));

        assertCompleteWithin(List.of(first), 12_000);
        assertThat(first.seen).contains(new StateEffect.Counted(StateEffect.Happening.SWARM_ENTERED, 1));
        assertThat(hasTriedNeighbour()).isFalse();
        assertThat(effects(first, StateEffect.SendFrame.class))
                .noneMatch(frame -> frame.message() == PeerOffers.MESSAGE);
    }

    @Test
    void aPeerThatInventsACrowdHardlyDelaysALoneFetch() {
        neighbour.silent = true;
        inviteFirst();

        fetch(List.of(first));

        assertCompleteWithin(List.of(first), 5_000);
        assertThat(hasTriedNeighbour()).isTrue();
    }

    @Test
    void anUpdateGetsItsIndexBeforeItTurnsToMembers() {
        fetch(List.of(first));
        assertCompleteWithin(List.of(first), 5_000);
        content[0]++;
        capsule = publisher.publish("release", content);
        mesh.run(1_000);
        first.searchMillis = 2_000;
        inviteFirst();

        fetch(List.of(first));
        mesh.run(2_000);

        assertThat(hasTriedNeighbour()).isFalse();
        assertCompleteWithin(List.of(first), 3_000);
    }

    private void inviteFirst() {
        SwarmOffer offer = SwarmOffer.sign(capsule, mesh.now() + SwarmOffer.LIFETIME_MILLIS, neighbour.key);
        first.step(new StateInput.FrameIn(neighbour.id(), PeerOffers.MESSAGE, offer.encode()));
    }

    private boolean hasTriedNeighbour() {
        return effects(first, StateEffect.OpenLegs.class)
                .flatMap(open -> open.legs().stream())
                .anyMatch(leg -> leg.holder().equals(neighbour.id()));
    }

    private void fetch(List<Node> nodes) {
        nodes.forEach(node -> node.step(SimulatedMesh.fetch(capsule)));
    }

    private void assertCompleteWithin(List<Node> nodes, long millis) {
        mesh.run(millis);
        assertThat(nodes).allMatch(node -> node.holds(capsule) && Arrays.equals(node.content(capsule, BYTES), content));
    }

    private static <E> Stream<E> effects(Node node, Class<E> type) {
        return node.seen.stream().filter(type::isInstance).map(type::cast);
    }
}
