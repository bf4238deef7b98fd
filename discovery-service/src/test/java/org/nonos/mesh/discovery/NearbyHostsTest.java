package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Who can make a node dial a private address. Dials are effects here: no connection is opened. */
class NearbyHostsTest {

    private static final long NOW = SimulatedDomain.START_MILLIS;
    private static final String LOOPBACK = "127.0.0.1:5432";
    private static final String PRIVATE = "192.168.77.50:9100";
    private static final String PUBLIC = "203.0.113.9:40511";

    private final Random random = new Random(1);
    private final IdentityKey self = SimulatedDomain.key(random);
    private final IdentityKey stranger = SimulatedDomain.key(random);
    private final DiscoverySettings usual = SimulatedDomain.settings("sim");
    private final NodeRecord record = NodeRecord.sign(
            SampleRecords.nodeFacts(stranger.nodeId())
                    .realmTag(NodeFacts.tagOf(usual.realm()))
                    .capabilities(15)
                    .endpoints(KnownNode.parse(List.of(LOOPBACK, PRIVATE, PUBLIC)))
                    .storageClass(1)
                    .bandwidthClass(1)
                    .build(),
            new Stamp(1, NOW, 7_200),
            null,
            stranger);
    private final List<DiscoveryEffect> effects = new ArrayList<>();
    private SignedCore core = started(usual);

    private SignedCore started(DiscoverySettings settings) {
        SignedCore fresh = new SignedCore(settings, self, random, DiscoveryMemory.none());
        fresh.step(new DiscoveryInput.Attached(self.nodeId(), List.of("192.168.77.2:40511")), NOW);
        return fresh;
    }

    private void tell(DiscoveryInput input) {
        effects.addAll(core.step(input, NOW));
    }

    private NodeId link(String host) {
        NodeId peer = SimulatedDomain.key(random).nodeId();
        tell(new DiscoveryInput.LinkUp(peer, host + ":40511", false, List.of()));
        return peer;
    }

    private void introduce(NodeId peer, String observed) {
        ExchangeMessage message =
                new ExchangeMessage.Records(List.of(new ExchangeMessage.Item(record.encode(), List.of(observed))));
        tell(new DiscoveryInput.FrameIn(peer, message.number(), message.encode()));
    }

    /** Returns the stranger's addresses, as discovery dials them and tells them to routing. */
    private List<String> dialled() {
        return effects.stream()
                .filter(DiscoveryEffect.Changed.class::isInstance)
                .map(it -> ((DiscoveryEffect.Changed) it).view())
                .toList()
                .getLast()
                .endpoints();
    }

    @ParameterizedTest
    @CsvSource({
        "198.51.100.1, " + PRIVATE + ", false, false",
        "198.51.100.1, " + LOOPBACK + ", false, false",
        "10.8.0.1, " + PUBLIC + ", false, false",
        "10.8.0.1, " + LOOPBACK + ", false, false",
        "10.8.0.1, " + PRIVATE + ", true, false",
        "127.0.0.1, " + LOOPBACK + ", true, true"
    })
    void anAddressCountsOnlyFromAPeerThatIsAsNearAndKnowsTheNodeToBeNear(
            String peer, String observed, boolean dialsPrivate, boolean dialsLoopback) {
        introduce(link(peer), observed);

        assertThat(dialled()).contains(PUBLIC);
        assertThat(dialled().contains(PRIVATE)).isEqualTo(dialsPrivate);
        assertThat(dialled().contains(LOOPBACK)).isEqualTo(dialsLoopback);
    }

    @Test
    void aDistantPeerCannotNameThemForItself() {
        tell(new DiscoveryInput.LinkUp(stranger.nodeId(), "203.0.113.9:50000", true, List.of(LOOPBACK, PRIVATE)));
        introduce(stranger.nodeId(), PRIVATE);

        assertThat(dialled()).isNotEmpty().allMatch(it -> it.startsWith("203.0.113.9:"));
    }

    @Test
    void whatCameFromAfarIsNotPassedOnToNeighbours() {
        introduce(link("198.51.100.1"), PRIVATE);
        link("192.168.77.3");

        assertThat(effects.stream()
                        .flatMap(it -> it instanceof DiscoveryEffect.SendFrame(var _, ExchangeMessage.Records records)
                                ? records.items().stream()
                                : Stream.empty()))
                .hasSizeGreaterThan(2)
                .allMatch(item -> item.observed().isEmpty());
    }

    @Test
    void aNeighbourCanVouchForARecordThatADistantPeerBroughtFirst() {
        introduce(link("198.51.100.1"), PRIVATE);
        introduce(link("10.8.0.1"), PRIVATE);

        assertThat(dialled()).containsExactly(PRIVATE, PUBLIC);
    }

    @Test
    void anInvitationMayNameAnyAddress() {
        tell(new DiscoveryInput.AcceptInvitation(new Invitation(record, NOW + 60_000).uri(stranger), _ -> true));

        assertThat(dialled()).containsExactly(LOOPBACK, PRIVATE, PUBLIC);
    }

    @Test
    void theUserMayBelieveEverybody() {
        core = started(new DiscoverySettingsBuilder()
                .realm(usual.realm())
                .capabilities(15)
                .storageClass(1)
                .bandwidthClass(1)
                .timing(usual.timing())
                .limits(usual.limits())
                .dialDistantPrivateAddresses(true)
                .build());

        introduce(link("198.51.100.1"), PUBLIC);

        assertThat(dialled()).containsExactly(LOOPBACK, PRIVATE, PUBLIC);
    }
}
