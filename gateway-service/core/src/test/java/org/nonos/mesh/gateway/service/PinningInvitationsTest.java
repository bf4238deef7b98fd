package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.gateway.realm.TestKeys;
import org.nonos.mesh.gateway.service.feature.InvitationFilter;
import org.nonos.mesh.gateway.service.key.PinStore;
import org.nonos.mesh.gateway.service.link.LinkFanout;
import org.nonos.mesh.gateway.service.link.LinkSettings;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.sample.SampleRecords;

class PinningInvitationsTest {
    private static final IdentityKey INVITER = TestIdentities.key(1);

    @TempDir
    Path folder;

    private PinStore store;
    private Links links;
    private InvitationFilter filter;

    @BeforeEach
    void open() {
        store = new PinStore(folder);
        LinkSettings settings = new LinkSettings(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), List.of(), true, true, false, 0);
        links = new Links(
                settings,
                GatewayLimits.defaults(),
                TestKeys.gate(),
                TestIdentities.of(2),
                new SecureRandom(),
                System::currentTimeMillis,
                _ -> {},
                new LinkFanout());
        filter = filterOf(TestIdentities.of(2));
    }

    @AfterEach
    void close() {
        links.close();
        store.close();
    }

    @Test
    void theInvitersKeyIsPinnedBeforeTheDialAndSurvivesARestart() {
        String uri = filterOf(TestIdentities.of(1)).inviting(plain());
        assertThat(uri).hasSize(plain().length() + 56);
        Optional<Bytes32> atTheDial = filter.accepting(uri, () -> store.table().hashOf(INVITER.nodeId()));
        assertThat(atTheDial).contains(TestIdentities.keyHash(1));
        try (PinStore restarted = new PinStore(folder)) {
            assertThat(restarted.table().hashOf(INVITER.nodeId())).isEqualTo(atTheDial);
        }
    }

    @Test
    void neitherAStrippedNorAForgedInvitationChangesAPin() {
        filter.accepting(TestIdentities.of(1).withKeyHash(plain()), () -> true);
        filter.accepting(plain(), () -> true);
        String forged = TestIdentities.of(1, 9, true).withKeyHash(plain());
        assertThatThrownBy(() -> filter.accepting(forged, () -> true)).hasMessageContaining("mesh peers unpin");
        assertThat(store.table().hashOf(INVITER.nodeId())).contains(TestIdentities.keyHash(1));
    }

    @Test
    void anInvitationThatDiscoveryRefusesOrOfANodeThatIsNotPinnablePinsNothing() {
        String uri = TestIdentities.of(1).withKeyHash(plain());
        assertThatThrownBy(() -> filter.accepting(uri, () -> {
                    throw new IllegalStateException("expired");
                }))
                .hasMessage("expired");
        filter.accepting(TestIdentities.of(1, 1, false).withKeyHash(plain()), () -> true);
        assertThat(store.table().all()).isEmpty();
    }

    @Test
    void damagedPinsAreNotSilentlyForgotten() throws IOException {
        Files.writeString(folder.resolve("pins"), "damaged");
        assertThatThrownBy(() -> new PinStore(folder)).hasMessageContaining("restore it from a backup");
    }

    private InvitationFilter filterOf(HybridIdentity identity) {
        return new PinningInvitations(identity, store, links, new InvitationFilter() {});
    }

    private static String plain() {
        Endpoint endpoint = Endpoint.parse("192.0.2.7:40511").asOptional().orElseThrow();
        NodeFacts facts = SampleRecords.nodeFacts(INVITER.nodeId())
                .realmTag(7)
                .endpoints(List.of(endpoint))
                .storageClass(10)
                .bandwidthClass(10)
                .build();
        return new Invitation(NodeRecord.sign(facts, new Stamp(1, 1, 60), null, INVITER), 2).uri(INVITER);
    }
}
