package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.topology.LinkState;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.TopologyTable;

class LinkStatePublisherTest {

    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final long MINUTE_MILLIS = 60_000;

    private final Nodes nodes = new Nodes(id(0), 1_000);
    private final TopologyTable topology = new TopologyTable(1_000);
    private final LinkStatePublisher publisher =
            new LinkStatePublisher(RoutingLimits.DEFAULT, ProofCycles.ofSeconds(60), nodes, topology);
    private final List<Long> signedAtMillis = new ArrayList<>();
    private long atMillis;

    @Test
    void aNodeWhoseLinksStandSignsOneListInEighteenMinutes() {
        linkWithWellKnown(1, 16);
        pass(MINUTE_MILLIS * 40);
        assertThat(signedAtMillis).containsExactly(0L, 18 * MINUTE_MILLIS, 36 * MINUTE_MILLIS);
    }

    @Test
    void aChangeThatHardlyMattersIsToldFiveMinutesAfterTheLastList() {
        linkWithWellKnown(1, 16);
        pass(MINUTE_MILLIS);
        nodes.linkDown(id(16));
        publisher.linksChanged(atMillis);
        pass(MINUTE_MILLIS * 10);
        assertThat(signedAtMillis).containsExactly(0L, 5 * MINUTE_MILLIS);
    }

    @Test
    void oneLinkOfManyThatComesAndGoesEachSecondMakesForNoList() {
        linkWithWellKnown(1, 17);
        pass(2_000);
        int before = signedAtMillis.size();
        for (int second = 0; second < 250; second++) {
            if (second % 2 == 0) {
                nodes.linkDown(id(17));
            } else {
                nodes.linkUp(id(17), "127.0.0.1:1");
            }
            publisher.linksChanged(atMillis);
            pass(1_000);
        }
        assertThat(signedAtMillis).hasSize(before);
    }

    @Test
    void aNewcomersPeerSaysSoWithinSeconds() {
        linkWithWellKnown(1, 16);
        pass(10_000);
        int before = signedAtMillis.size();
        nodes.linkUp(id(99), "127.0.0.1:1");
        publisher.linksChanged(atMillis);
        pass(2_000);
        assertThat(signedAtMillis).hasSize(before + 1);
    }

    @Test
    void whoLosesAllLinksAgainAndAgainSignsNoMoreThanOneListAMinuteInTheEnd() {
        for (int second = 0; second < 600; second++) {
            if (second % 2 == 0) {
                nodes.linkUp(id(1 + second), "127.0.0.1:1");
            } else {
                nodes.allLinksDown();
            }
            publisher.linksChanged(atMillis);
            pass(1_000);
        }
        // 1, 2, 4, 8, 16, 32 s apart, then a minute; the distance starts anew with each regular list.
        assertThat(signedAtMillis).hasSizeBetween(8, 24);
    }

    private void linkWithWellKnown(int from, int to) {
        for (int peer = from; peer <= to; peer++) {
            nodes.linkUp(id(peer), "127.0.0.1:1");
            List<LinkState.Edge> edges = new ArrayList<>();
            for (int other = 1; other <= 17; other++) {
                if (other != peer) {
                    edges.add(new LinkState.Edge(id(other), 1, 1));
                }
            }
            topology.offer(
                    new LinkState(
                            id(peer), 1, 0, START_MILLIS + LinkState.MAX_LIFE_MILLIS, edges, new byte[] {(byte) peer}),
                    true,
                    START_MILLIS);
        }
        publisher.linksChanged(atMillis);
    }

    private void pass(long millis) {
        for (long until = atMillis + millis; atMillis < until; atMillis += 250) {
            publisher.tick(new Clocks(START_MILLIS + atMillis, 1_000 * atMillis), effect -> {
                if (effect instanceof RoutingEffect.SignLinkState) {
                    signedAtMillis.add(atMillis);
                    publisher.signed(true, atMillis);
                }
            });
        }
    }

    private static NodeId id(int node) {
        byte[] bytes = new byte[32];
        bytes[0] = (byte) (node >> 8);
        bytes[1] = (byte) node;
        return NodeId.of(bytes);
    }
}
