package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** What discovery makes of records from the air, and of links that show no address. */
class AirAndOverlayTest {

    private static final long NOW = SimulatedDomain.START_MILLIS;
    private static final long DAY_MILLIS = 86_400_000;
    private static final Endpoint ONION =
            new OverlayEndpoint(OverlayEndpoint.Network.TOR, Bytes32.ZERO, 40_511).endpoint();

    private final Random random = new Random(1);
    private final IdentityKey self = SimulatedDomain.key(random);
    private final SignedCore core =
            new SignedCore(SimulatedDomain.settings("sim"), self, random, DiscoveryMemory.none());

    AirAndOverlayTest() {
        core.step(new DiscoveryInput.Attached(self.nodeId(), List.of(ONION.text())), NOW);
    }

    private byte[] record(String realm, long issuedAtMillis, List<Endpoint> endpoints) {
        IdentityKey key = SimulatedDomain.key(random);
        NodeFacts facts = SampleRecords.nodeFacts(key.nodeId())
                .realmTag(NodeFacts.tagOf(new Realm(realm)))
                .capabilities(15)
                .endpoints(endpoints)
                .storageClass(1)
                .bandwidthClass(1)
                .build();
        return NodeRecord.sign(facts, new Stamp(1, issuedAtMillis, 7_200), null, key)
                .encode();
    }

    private List<NodeView> hear(boolean byHand, byte[]... records) {
        return core.step(new DiscoveryInput.Heard(List.of(records), byHand, _ -> true), NOW).stream()
                .flatMap(effect ->
                        effect instanceof DiscoveryEffect.Changed(NodeView view) ? Stream.of(view) : Stream.empty())
                .toList();
    }

    @Test
    void theAirBringsOnlyValidRecordsAndAFileAlsoThoseOfLastWeek() {
        byte[] forged = record("sim", NOW, List.of());
        forged[forged.length - 1] ^= 1;
        byte[] yesterdays = record("sim", NOW - DAY_MILLIS, List.of());
        assertThat(hear(false, forged, yesterdays, record("other", NOW, List.of()), record("sim", NOW, List.of())))
                .extracting(it -> it.channel().id())
                .containsExactly("radio");
        assertThat(hear(true, forged, yesterdays, record("sim", NOW - 8 * DAY_MILLIS, List.of())))
                .extracting(it -> it.channel().id())
                .containsExactly("file");
    }

    @Test
    void overACarriedLinkNoObservedAddressIsSaidOrBelieved() {
        for (String remote : List.of(Carrier.TOR.remoteAddress(), "11.0.0.1:5")) {
            NodeId peer = SimulatedDomain.key(random).nodeId();
            boolean direct = !Carrier.carries(remote);
            assertThat(core.step(new DiscoveryInput.LinkUp(peer, remote, true, List.of()), NOW).stream()
                            .anyMatch(effect -> effect instanceof DiscoveryEffect.SendFrame frame
                                    && frame.message() instanceof ExchangeMessage.Observed))
                    .isEqualTo(direct);
            ExchangeMessage claim = new ExchangeMessage.Observed("11.9.9.9");
            assertThat(core.step(new DiscoveryInput.FrameIn(peer, claim.number(), claim.encode()), NOW).stream()
                            .anyMatch(effect -> effect instanceof DiscoveryEffect.OwnRecord own
                                    && !own.reachedAt().isEmpty()))
                    .isEqualTo(direct);
        }
    }

    @Test
    void anOnionAddressIsDialledLastHoweverManyOthersThereAre() {
        List<Endpoint> endpoints = Stream.concat(
                        IntStream.rangeClosed(1, 7).mapToObj(i -> new Endpoint("192.0.2." + i, 1)), Stream.of(ONION))
                .toList();
        assertThat(hear(false, record("sim", NOW, endpoints)).getFirst().endpoints())
                .hasSize(KnownNode.MAX_DIAL_ENDPOINTS)
                .endsWith(ONION.text());
    }

    @ParameterizedTest
    @CsvSource({"10, 2", "3, 5"})
    void aThirdOfTheLinksAtMostAreChosenOverAnOverlayWhileDirectOnesCanBeHad(int direct, int mostCarried) {
        Map<NodeId, DialPlanner.Candidate> candidates = IntStream.range(0, 100)
                .mapToObj(i ->
                        new DialPlanner.Candidate(SimulatedDomain.key(random).nodeId(), "all", false, i >= direct))
                .collect(Collectors.toMap(DialPlanner.Candidate::node, it -> it));
        DialPlanner planner = new DialPlanner(8, random);
        for (int round = 0; round < 2; round++) {
            planner.plan(0, false, () -> List.copyOf(candidates.values()))
                    .forEach(peer -> planner.up(
                            peer,
                            new DialPlanner.Link(
                                    0,
                                    candidates.get(peer).onlyInOverlay() ? "" : "10.0.0.1",
                                    false,
                                    List.of(),
                                    "all")));
        }
        assertThat(planner.linked())
                .hasSize(8)
                .filteredOn(peer -> candidates.get(peer).onlyInOverlay())
                .hasSize(mostCarried);
    }
}
