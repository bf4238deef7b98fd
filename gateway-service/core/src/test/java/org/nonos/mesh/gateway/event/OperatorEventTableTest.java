package org.nonos.mesh.gateway.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.event.OperatorEventTable.KeptEvent;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.EstablishedNodes;

class OperatorEventTableTest {
    private static final long NOW = 1_800_000_000_000L;

    private final OperatorEventTable table = new OperatorEventTable(node(0));

    private static NodeId node(int number) {
        return NodeId.of(ByteBuffer.allocate(32).putInt(number).array());
    }

    private OperatorEvent add(int issuer, long atMillis) {
        byte[] signature = ByteBuffer.allocate(64).putLong(atMillis).array();
        OperatorEvent event = new OperatorEvent(node(issuer), atMillis, "notice", new TreeMap<>(), signature);
        table.add(event, NOW);
        return event;
    }

    private List<OperatorEvent> kept(long wallMillis) {
        return table.newestFirst(wallMillis).stream().map(KeptEvent::event).toList();
    }

    @Test
    void anEventIsKeptOnceForAWeekInTheOrderOfArrival() {
        OperatorEvent ahead = add(1, NOW + OperatorEventTable.MAX_AHEAD_MILLIS);
        OperatorEvent old = add(1, NOW - OperatorEventTable.LIFE_MILLIS);
        add(1, ahead.atMillis());
        add(1, ahead.atMillis() + 1);
        add(1, old.atMillis() - 1);
        add(1, Long.MAX_VALUE);
        assertThat(kept(NOW)).containsExactly(old, ahead);
        assertThat(kept(NOW + 1)).containsExactly(ahead);
    }

    @Test
    void anIssuerKeepsItsNewestAlsoWhenOlderOnesComeAgain() {
        for (int i = 0; i <= OperatorEventTable.MAX_PER_ISSUER; i++) {
            add(1, NOW + i);
        }
        OperatorEvent again = add(1, NOW);
        assertThat(kept(NOW)).hasSize(OperatorEventTable.MAX_PER_ISSUER).doesNotContain(again);
    }

    @Test
    void theIssuerWithMostGivesWayFirst() {
        OperatorEvent quiet = add(1, NOW);
        for (int i = 0; i < 1_000; i++) {
            add(2 + i % 100, NOW + i);
        }
        assertThat(kept(NOW)).hasSize(OperatorEventTable.MAX_EVENTS).contains(quiet);
    }

    @Test
    void noNumberOfIssuersDisplacesThisNodesOwn() {
        List<OperatorEvent> own = List.of(add(0, NOW), add(0, NOW + 1));
        OperatorEvent first = add(1, NOW);
        for (int i = 2; i < 1_000; i++) {
            add(i, NOW);
        }
        assertThat(kept(NOW))
                .hasSize(OperatorEventTable.MAX_EVENTS)
                .containsAll(own)
                .doesNotContain(first);
    }

    @Test
    @Tag("slow")
    void neitherStrangersNorYoungerKeysDisplaceAnEstablishedIssuer() {
        table.reserveFor(new EstablishedNodes(
                IntStream.range(1, 2_000).mapToObj(OperatorEventTableTest::node).toList()));
        List<OperatorEvent> honest = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            add(101 + i % 1_899, NOW + i);
            add(2_000 + i, NOW);
            if (i >= 1_000 && i < 1_100) {
                honest.add(add(i - 999, NOW));
            }
        }
        OperatorEvent stranger = add(9_000, NOW);
        assertThat(kept(NOW))
                .hasSize(OperatorEventTable.MAX_EVENTS)
                .containsAll(honest)
                .contains(stranger);
    }
}
