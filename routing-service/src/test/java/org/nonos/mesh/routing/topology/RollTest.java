package org.nonos.mesh.routing.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.topology.RollEntry;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.simulation.sample.SampleRecords;

class RollTest {

    private static final long MINUTE = 30_000_000;
    private static final long NOW = MINUTE * 60_000;
    private static final Realm REALM = new Realm("test");

    private final Nodes nodes = new Nodes(key(0).nodeId(), 100);
    private final Roll roll = new Roll(REALM, nodes, 6);

    @Test
    void onlyALaterLineIsNewsAndOnlyAfterTenMinutes() {
        assertThat(offer(line(1, "11.0.0.1:1", MINUTE), NOW)).isEmpty();
        assertThat(offer(line(1, "11.0.0.1:1", MINUTE), NOW)).isEqualTo("roll-line-old");
        assertThat(offer(line(1, "11.0.0.1:2", MINUTE + 9), NOW)).isEqualTo("roll-line-old");
        assertThat(offer(line(1, "11.0.0.1:2", MINUTE + 10), NOW)).isEmpty();
        assertThat(roll.find(key(1).nodeId()).orElseThrow().endpoint().port()).isEqualTo(2);
        assertThat(offer(line(2, "12.0.0.1:1", MINUTE + 11), NOW)).isEqualTo("roll-line-stale");
        assertThat(offer(line(2, "12.0.0.1:1", MINUTE - 60), NOW)).isEqualTo("roll-line-stale");
    }

    @Test
    void inAFullRollAProvenLineEvictsTheNewestUnprovenOne() {
        IntStream.rangeClosed(1, 6).forEach(node -> offer(line(node, "11." + node + ".0.1:1", MINUTE), NOW));
        for (int node = 7; node <= 12; node++) {
            assertThat(roll.passedCheck(line(node, "11." + node + ".0.1:1", MINUTE), NOW))
                    .isTrue();
            assertThat(roll.find(key(13 - node).nodeId())).isEmpty();
            assertThat(roll.size()).isEqualTo(6);
        }
        assertThat(roll.wantsCheck(line(13, "12.0.0.1:1", MINUTE), NOW)).isFalse();
    }

    @Test
    void fourLinesOfOneAddressGroupAreTheMostAndThoseKnownFirstStay() {
        for (int node = 1; node <= 4; node++) {
            assertThat(offer(line(node, "11.0.0." + node + ":1", MINUTE), NOW)).isEmpty();
        }
        assertThat(offer(line(5, "11.0.0.5:1", MINUTE), NOW)).isEqualTo("roll-group-full");
        assertThat(offer(line(4, "11.0.0.9:1", MINUTE + 10), NOW)).isEmpty();
        assertThat(offer(line(5, "11.0.1.5:1", MINUTE), NOW)).isEmpty();
        assertThat(offer(line(4, "11.0.1.4:1", MINUTE + 20), NOW + 600_000)).isEmpty();
        assertThat(offer(line(6, "11.0.0.6:1", MINUTE), NOW)).isEmpty();
        assertThat(roll.size()).isEqualTo(6);
        assertThat(offer(line(7, "13.0.0.6:1", MINUTE), NOW)).isEqualTo("roll-full");
    }

    @Test
    void addressesOfOneNetworkAreOnTheRollOfAMeshInThatNetworkAlone() {
        for (String local : List.of(
                "10.0.0.1:1",
                "127.0.0.1:1",
                "172.16.0.1:1",
                "192.168.0.1:1",
                "100.64.0.1:1",
                "[::1]:1",
                "[fe80::1]:1",
                "[fd00::1]:1")) {
            assertThat(offer(line(1, local, MINUTE), NOW)).as(local).isEqualTo("roll-line-local");
        }
        nodes.linkUp(key(8).nodeId(), "192.168.0.8:1");
        for (int node = 1; node <= 5; node++) {
            assertThat(offer(line(node, "192.168.0." + node + ":1", MINUTE), NOW))
                    .isEmpty();
        }
        nodes.linkUp(key(9).nodeId(), "11.0.0.9:1");
        roll.upkeep(Clocks.at(NOW));
        assertThat(roll.size()).isZero();
    }

    @Test
    void itIsKeptOverARestartAndLinesEnd() {
        offer(line(1, "11.0.0.1:1", MINUTE), NOW);
        offer(line(2, "12.0.0.1:1", MINUTE + 5), NOW);
        List<Write> rows = roll.changes();
        assertThat(rows).hasSize(2);
        assertThat(roll.changes()).isEmpty();

        Nodes others = new Nodes(key(0).nodeId(), 100);
        Roll again = new Roll(REALM, others, 6);
        rows.forEach(row -> again.restore(row.value()));
        again.restore(new byte[] {1, 2, 3});
        assertThat(again.size()).isEqualTo(2);
        assertThat(others.find(key(1).nodeId()).orElseThrow().isListed()).isTrue();
        again.upkeep(Clocks.at(NOW + 15 * 60_000));
        assertThat(again.size()).isEqualTo(1);
        assertThat(others.find(key(1).nodeId())).isEmpty();
        assertThat(again.changes()).extracting(Write::value).containsOnlyNulls().hasSize(1);
    }

    @Test
    void theSlicesHoldEachLineOnce() {
        nodes.linkUp(key(8).nodeId(), "192.168.0.8:1");
        offer(line(1, "11.0.0.1:1", MINUTE), NOW);
        offer(line(2, "11.0.0.2:1", MINUTE), NOW);
        offer(line(3, "192.168.0.1:1", MINUTE), NOW);
        int lines = 0;
        for (int slice = 0; slice < Roll.SLICES; slice++) {
            List<NodeId> of = roll.slice(slice).map(RollEntry::node).toList();
            lines += of.size();
            assertThat(of.contains(key(1).nodeId())).isEqualTo(of.contains(key(2).nodeId()));
        }
        assertThat(lines).isEqualTo(3);
    }

    private String offer(RollLine line, long nowMillis) {
        String refusal = roll.refusal(line, nowMillis).orElse("");
        if (refusal.isEmpty()) {
            roll.add(line);
        }
        return refusal;
    }

    private static RollLine line(int node, String place, long minute) {
        Endpoint endpoint = Endpoint.parse(place).asOptional().orElseThrow();
        return RollLine.signed(
                key(node),
                SampleRecords.rollClaim(endpoint)
                        .issuedMinute(minute)
                        .holdsMinutes(15)
                        .build());
    }

    private static IdentityKey key(int node) {
        byte[] seed = new byte[32];
        seed[0] = (byte) node;
        return new IdentityKey(seed);
    }
}
