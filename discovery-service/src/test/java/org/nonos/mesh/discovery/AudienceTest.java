package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.discovery.Beacon;
import org.nonos.mesh.protocol.discovery.NeighbourDigest;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.simulation.sample.SampleRecords;

class AudienceTest {

    private static final long MINUTE = 60_000;

    private final Random random = new Random(9);
    private final RecordTable table = new RecordTable(DiscoveryLimits.DEFAULTS);
    private final Audience audience = new Audience(table, random);

    private NodeId join(String host, long atMillis) {
        NodeId peer = SimulatedDomain.key(random).nodeId();
        audience.joined(peer, host, atMillis);
        return peer;
    }

    private Map<NodeId, Integer> turns(int count) {
        Map<NodeId, Integer> turns = new HashMap<>();
        for (int i = 1; i <= count; i++) {
            turns.merge(audience.choose(1, List.of(), i * MINUTE).getFirst(), 1, Integer::sum);
        }
        return turns;
    }

    @Test
    void theLongestUnheardComesFirstAndANewLinkLast() {
        NodeId heard = join("10.1.0.1", 0);
        NodeId unheard = join("10.2.0.1", 0);
        audience.left(join("10.3.0.1", 0));
        audience.exchanged(heard, 50 * MINUTE);
        NodeId fresh = join("10.4.0.1", 59 * MINUTE);
        assertThat(audience.choose(4, List.of(), 60 * MINUTE)).containsExactly(unheard, heard, fresh);
    }

    @Test
    void manyPeersOfOneNetworkShareOneClaimAndAllHaveTheirTurn() {
        NodeId alone = join("2001:db8::1", 0);
        for (int i = 0; i < 20; i++) {
            join("10.1." + i + ".1", 0);
        }
        Map<NodeId, Integer> turns = turns(1_000);
        assertThat(turns).hasSize(21);
        assertThat(turns.get(alone)).isBetween(300, 600);
    }

    @Test
    void aPeerThatBeaconsReachIsToldMoreRarely() {
        NodeId near = join("10.1.0.1", 0);
        NodeId far = join("10.2.0.1", 0);
        KnownNode node = new KnownNode(near, BeaconChannel.NAME, null, "near");
        node.accept(
                new Beacon(
                        SampleRecords.nodeFacts(near)
                                .storageClass(1)
                                .bandwidthClass(1)
                                .build(),
                        new Stamp(1, 0, 60),
                        null,
                        NeighbourDigest.of(1, List.of())),
                VouchedScore.ZERO,
                "10.1.0.1",
                0);
        table.insert(node);
        Map<NodeId, Integer> turns = turns(1_000);
        assertThat(turns.get(far)).isGreaterThan(2 * turns.get(near));
    }
}
