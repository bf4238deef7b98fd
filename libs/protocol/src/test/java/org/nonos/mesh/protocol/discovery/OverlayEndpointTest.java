package org.nonos.mesh.protocol.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.IdentityKey;

class OverlayEndpointTest {

    /** An example of rend-spec-v3. */
    private static final String TOR = "pg6mmjiyjmcrsslvykfwnntlaru7p5svn6y2ymmju6nubxndf4pscryd.onion:40511";

    private static final IdentityKey KEY = new IdentityKey(new byte[32]);

    private static NodeRecord record(Endpoint... endpoints) {
        return NodeRecord.sign(
                new NodeFacts(KEY.nodeId(), 1, 15, List.of(endpoints), 1, 1, null, null, null),
                new Stamp(1, 1, 60),
                null,
                KEY);
    }

    @Test
    void anAddressIsItsKeyWithItsNetworksChecksum() {
        assertThat(OverlayEndpoint.of(TOR).orElseThrow().endpoint().text()).isEqualTo(TOR);
        assertThat(OverlayEndpoint.of(TOR.replace("pg6", "pg7"))).isEmpty();
        assertThat(OverlayEndpoint.of(TOR.replace(".onion", ".anyone"))).isEmpty();
        assertThat(List.of(TOR, "x.ANON:1", "x.anyone.")).allMatch(OverlayEndpoint::isReserved);
        assertThat(List.of("onion.example:1", "192.0.2.1:1")).noneMatch(OverlayEndpoint::isReserved);
    }

    @Test
    void aRecordHoldsTheKeyWhereOlderNodesSeeNoEndpoint() {
        Endpoint direct = new Endpoint("192.0.2.1", 1);
        Endpoint onion = OverlayEndpoint.of(TOR).orElseThrow().endpoint();
        byte[] bytes = record(direct, onion).encode();
        TlvFrame frame = TlvFrame.decode(bytes, FrameType.NODE_RECORD, NodeRecord.MAX_BYTES)
                .asOptional()
                .orElseThrow();
        assertThat(frame.values(TlvType.ENDPOINT)).containsExactly(direct.encode());
        assertThat(frame.value(0x22)).hasSize(35).startsWith(1);
        assertThat(NodeRecord.decode(bytes).asOptional().orElseThrow().facts().endpoints())
                .containsExactly(direct, onion);
    }

    @Test
    void aBridgeStandsInTheInvitationAndNotInItsRecordOrItsText() {
        Bridge bridge = new Bridge("obfs4", "cert=secret;iat-mode=0", new Endpoint("192.0.2.1", 8_443));
        Invitation read = Invitation.parse(
                        new Invitation(record(), 5).with(bridge).uri(KEY))
                .asOptional()
                .orElseThrow();
        assertThat(read.bridge()).contains(bridge);
        assertThat(read.record()).isEqualTo(record());
        assertThat(read.toString()).doesNotContain("secret");
        assertThat(Invitation.parse(read.with(new Bridge("obfs4", "", new Endpoint("a.example", 1)))
                                .uri(KEY))
                        .refusalCode())
                .isEqualTo("bad-endpoint");
    }
}
