package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;
import static org.nonos.mesh.routing.MiniMesh.key;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** DIAL as a relay and an origin see it. */
class PeerRecordsTest {

    private final RollNode relay = new RollNode(40);

    /** Lines of {@link RollNode} name the keys of secret 0. */
    private byte[] record(int node, int secret, long ageMillis) {
        byte[] seed = new byte[32];
        seed[0] = (byte) secret;
        byte[] both = OnionKeys.of(id(1), seed).publicKey();
        NodeFacts facts = SampleRecords.nodeFacts(id(node))
                .realmTag(1)
                .onionKey(Bytes32.of(Arrays.copyOf(both, 32)))
                .build();
        return NodeRecord.sign(
                        facts,
                        new Stamp(1, relay.nowMillis() - ageMillis, 7_200),
                        null,
                        new OnionKemKey(Arrays.copyOfRange(both, 32, both.length)),
                        key(node))
                .encode();
    }

    private List<RoutingEffect> after(RoutingInput input) {
        relay.seen.clear();
        relay.tell(input);
        return relay.seen;
    }

    private static RoutingInput frame(int from, RollMessage message) {
        return new RoutingInput.FrameIn(id(from), message.number(), message.encode());
    }

    @Test
    void aRelayDialsAsksAndPassesTheRecordOnOnce() {
        RoutingInput answer = frame(15, new RollMessage.OwnRecord(record(15, 0, 0)));

        assertThat(after(new RoutingInput.RecordWanted(id(15))))
                .containsExactly(new RoutingEffect.Dial(id(15), List.of(RollNode.address(15))));
        assertThat(after(new RoutingInput.LinkUp(id(15), RollNode.address(15))))
                .containsExactly(new RoutingEffect.Send(id(15), new RollMessage.AskRecord()));
        assertThat(after(answer)).singleElement().isInstanceOf(RoutingEffect.PeerRecord.class);
        assertThat(after(answer)).isEmpty();
    }

    @Test
    void noRecordComesOfWhoIsUnlistedOrAnswersWithAnothers() {
        relay.tell(new RoutingInput.RecordWanted(id(2)));

        assertThat(after(new RoutingInput.RecordWanted(id(30)))).startsWith(new RoutingEffect.RefuseLink(id(30)));
        assertThat(after(frame(2, new RollMessage.OwnRecord(record(4, 0, 0)))))
                .containsExactly(new RoutingEffect.RefuseLink(id(2)));
    }

    @Test
    void aPeerIsToldTheOwnRecordOnlySoOften() {
        after(new RoutingInput.OwnRecord(record(0, 0, 0)));
        for (int i = 0; i < 200; i++) {
            relay.tell(frame(2, new RollMessage.AskRecord()));
        }

        assertThat(relay.effects(RoutingEffect.Send.class)).hasSize(RoutingLimits.DEFAULT.createBurstPerPeer());
    }

    @Test
    void anOriginTakesOnlyKeysThatTheLineOrALaterRecordNames() {
        Nodes nodes = new Nodes(id(0), 8);
        new Roll(new Realm("test"), nodes, 8).restore(relay.lineOf(15, RollNode.address(15)));
        Predicate<byte[]> taken =
                record -> PeerRecords.onionKey(nodes.hop(id(15)).orElseThrow(), record, relay.nowMillis())
                        .isPresent();
        byte[] forged = record(15, 0, 0);
        forged[forged.length - 1] ^= 1;

        assertThat(taken)
                .accepts(record(15, 0, 600_000), record(15, 1, -1_000))
                .rejects(record(15, 1, 600_000), record(15, 0, 7_200_000), record(16, 0, 0), forged);
    }
}
