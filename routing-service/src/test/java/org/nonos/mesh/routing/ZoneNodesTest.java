package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;
import static org.nonos.mesh.routing.MiniMesh.key;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.topology.ZoneRoles;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.routing.topology.ZoneNode;
import org.nonos.mesh.simulation.sample.SampleRecords;

class ZoneNodesTest {
    private static final ZoneRoles DIRECTORY = new ZoneRoles(true, false);
    private static final ZoneRoles BOTH = new ZoneRoles(true, true);
    private static final byte[] ONION_KEY = OnionKeys.of(id(1), new byte[32]).publicKey();

    private RollNode node = new RollNode(40);

    private static RoutingInput ownRecord(ZoneRoles roles) {
        NodeFacts facts = SampleRecords.nodeFacts(id(0))
                .realmTag(1)
                .capabilities(roles.capabilityBits())
                .build();
        return new RoutingInput.OwnRecord(NodeRecord.sign(facts, new Stamp(1, 1, 7_200), null, null, key(0))
                .encode());
    }

    private void record(int of, ZoneRoles roles) {
        node.tell(new RoutingInput.RecordSeen(id(of), ONION_KEY, List.of("13.1.0.1:1"), roles.capabilityBits()));
    }

    private void line(int of, ZoneRoles roles) {
        RollLine.Claim claim = SampleRecords.rollClaim(new Endpoint("11." + of + ".0.1", 1))
                .issuedMinute(node.nowMillis() / 60_000)
                .onionKeys(RollLine.hashOf(ONION_KEY))
                .build();
        node.tell(new RoutingInput.RollLineIn(
                RollLine.signed(key(of), claim, 0, roles).encode()));
    }

    private List<ZoneNode> listed() {
        node.tell(new RoutingInput.AskZoneNodes(MiniMesh.asker(1)));
        return node.effects(RoutingEffect.ZoneNodesListed.class).getLast().answer();
    }

    @Test
    void aNodeThatIsAloneListsItself() {
        MiniMesh mesh = new MiniMesh(1, 1);
        mesh.give(0, ownRecord(BOTH));
        mesh.give(0, new RoutingInput.AskZoneNodes(MiniMesh.asker(1)));

        assertThat(mesh.effects(0, RoutingEffect.ZoneNodesListed.class)
                        .getLast()
                        .answer())
                .containsExactly(new ZoneNode(id(0), "", BOTH, mesh.nowMillis()));
    }

    @Test
    void inASmallMeshEveryRecordWithTheBitCounts() {
        node = new RollNode(21);
        line(50, DIRECTORY);
        IntStream.rangeClosed(1, 9).forEach(of -> record(of, DIRECTORY));

        assertThat(listed()).hasSize(10);
    }

    @Test
    void inALargeMeshRecordsLinksAndTrustChangeNothingThatTheRollSays() {
        IntStream.range(50, 57).forEach(of -> line(of, DIRECTORY));
        List<ZoneNode> ofNewcomer = listed();

        IntStream.range(30, 57).forEach(of -> record(of, DIRECTORY));
        node.tell(ownRecord(DIRECTORY));
        node.tell(new RoutingInput.LinkUp(id(50), "192.168.0.2:1"));
        node.tell(new RoutingInput.TrustChanged(id(51), TrustLevel.DISTRUSTED, 0));

        assertThat(listed())
                .isEqualTo(ofNewcomer)
                .hasSize(7)
                .extracting(ZoneNode::network)
                .contains("11.50");
    }

    @Test
    void tooFewLinesAreFilledUpFromRecords() {
        IntStream.range(25, 40).forEach(of -> record(of, DIRECTORY));
        assertThat(listed()).hasSize(15).extracting(ZoneNode::network).containsOnly("");

        line(50, DIRECTORY);
        assertThat(listed())
                .extracting(ZoneNode::id)
                .hasSize(6)
                .contains(id(50))
                .containsAll(IntStream.range(25, 40)
                        .mapToObj(MiniMesh::id)
                        .sorted()
                        .limit(5)
                        .toList());
    }

    @Test
    void aMirrorIsOpenByItsLineUntilItsRecordSaysOtherwise() {
        line(50, BOTH);
        assertThat(listed()).extracting(ZoneNode::roles).containsExactly(BOTH);

        long firstSeenMillis = node.nowMillis();
        record(50, DIRECTORY);
        node.time.passMillis(60_000);
        assertThat(listed()).containsExactly(new ZoneNode(id(50), "11.50", DIRECTORY, firstSeenMillis));
    }

    @Test
    void theOwnLineIsSignedAgainWhenTheRolesChange() {
        node.time.passMillis(3_600_000);
        node.tell(ownRecord(DIRECTORY));
        node.tell(new RoutingInput.Reached(List.of(new Endpoint("12.0.0.1", 40_512)), true));
        node.time.passMillis(1_000);
        node.tell(ownRecord(BOTH));
        node.time.passMillis(900_000);

        assertThat(node.effects(RoutingEffect.PublishRollLine.class).stream()
                        .flatMap(sent -> RollLine.decode(sent.encoded()).asOptional().stream()))
                .extracting(RollLine::zoneRoles)
                .containsExactly(DIRECTORY, BOTH);
    }
}
