package org.nonos.mesh.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.discovery.SimulatedDomain.Node;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Forty nodes that beacons do not connect, a quarter of them behind NAT. */
@Tag("slow")
class LargeMeshTest {

    private static final long MINUTE = 60_000;
    private static final long HOUR = 60 * MINUTE;
    private static final int NODES = 40;
    private static final long SEED = 24;

    private final SimulatedDomain domain = new SimulatedDomain(SEED);
    private final List<Node> nodes = new ArrayList<>();

    private void grow(int count) {
        domain.multicast = false;
        for (int i = 0; i < count; i++) {
            join().behindNat = i % 4 == 3;
            domain.run(2_000);
        }
        domain.run(HOUR);
    }

    private Node join() {
        Node node = domain.add();
        if (!nodes.isEmpty()) {
            domain.link(node, nodes.get(domain.random.nextInt(nodes.size()) / 4 * 4));
        }
        nodes.add(node);
        return node;
    }

    private Bytes32 any() {
        byte[] bytes = new byte[Bytes32.LENGTH];
        domain.random.nextBytes(bytes);
        return Bytes32.of(bytes);
    }

    private void closeCycle(Node node) {
        node.step(new DiscoveryInput.Advertise(null, null, null, domain.now() / MINUTE, any(), any()));
    }

    private int links() {
        return nodes.stream().mapToInt(node -> node.links.size()).sum();
    }

    @Test
    void aQuietDayCostsTwoRecordsAndFewFramesAndNobodyExpires() {
        grow(NODES);
        int links = links();
        domain.frames = 0;
        domain.dials = 0;
        domain.wakeUps = 0;
        nodes.forEach(node -> node.other.clear());
        int hours = 30;
        for (int minute = 0; minute < 60 * hours; minute++) {
            nodes.forEach(this::closeCycle);
            domain.run(MINUTE);
            assertThat(domain.allKnowAll()).as("minute %d", minute).isTrue();
        }

        assertThat(nodes)
                .allSatisfy(node ->
                        assertThat(node.others(DiscoveryEffect.OwnRecord.class)).hasSize(2));
        assertThat(domain.frames / NODES / hours).isLessThan(15);
        assertThat(domain.wakeUps / NODES / hours).isLessThan(100);
        assertThat(domain.dials).isZero();
        assertThat(links()).isEqualTo(links).isBetween(8 * NODES, 16 * NODES);
    }

    @Test
    void aQuietSmallMeshRenewsItsRecordsHourlyAndNobodyExpires() {
        grow(RecordTable.LARGE_MESH_NODES - 1);
        domain.frames = 0;
        nodes.forEach(node -> node.other.clear());
        int hours = 6;
        for (int minute = 0; minute < 60 * hours; minute++) {
            nodes.forEach(this::closeCycle);
            domain.run(MINUTE);
            assertThat(domain.allKnowAll()).as("minute %d", minute).isTrue();
        }

        assertThat(nodes)
                .allSatisfy(node ->
                        assertThat(node.others(DiscoveryEffect.OwnRecord.class)).hasSizeBetween(hours - 1, hours));
        assertThat(domain.frames / nodes.size() / hours).isLessThan(60);
    }

    @Test
    void whileASmallMeshIsSettlingEveryPeerHasEachAnchorWithinSeconds() {
        grow(RecordTable.LARGE_MESH_NODES - 2);
        join();
        domain.run(MINUTE);
        Node node = nodes.getFirst();
        closeCycle(node);
        domain.run(3_000);
        assertThat(node.links)
                .isNotEmpty()
                .allMatch(peer ->
                        domain.nodes.get(peer).known.get(node.id).facts().anchor() != null);
    }

    @Test
    void aBeaconNamesNoAnchorThatTheRecordLacks() {
        grow(NODES);
        Node node = nodes.getFirst();
        closeCycle(node);
        domain.multicast = true;
        NodeView before = nodes.getLast().known.get(node.id);
        domain.run(2 * HOUR);
        NodeView after = nodes.getLast().known.get(node.id);
        assertThat(after.sequence()).isGreaterThan(before.sequence());
        assertThat(after.facts().anchor()).isNull();
    }

    @Test
    void aNewKeyAndANewcomerAreKnownToAllWithinMinutes() {
        grow(NODES);
        Node node = nodes.getFirst();
        Bytes32 key = any();
        node.step(new DiscoveryInput.Advertise(key, null, null, null, null, null));
        Node newcomer = join();
        domain.run(5_000);
        assertThat(newcomer.known).hasSize(NODES);
        domain.run(3 * MINUTE);
        assertThat(nodes.subList(1, NODES + 1))
                .allMatch(other -> key.equals(other.known.get(node.id).facts().onionKey()));
        assertThat(nodes.subList(0, NODES))
                .allSatisfy(other ->
                        assertThat(other.known.get(newcomer.id).endpoints()).contains(newcomer.host + ":40511"));
    }

    @Test
    void aRecordFromBeforeANodeStartedIsNotPassedOnAsNews() {
        grow(NODES);
        Node unheard = domain.add();
        domain.run(20 * MINUTE);
        Node newcomer = join();
        domain.run(MINUTE + 700);
        byte[] record = unheard.others(DiscoveryEffect.OwnRecord.class)
                .getLast()
                .record()
                .encode();
        ExchangeMessage told = new ExchangeMessage.Records(List.of(new ExchangeMessage.Item(record, List.of())));

        for (Node node : List.of(newcomer, nodes.getFirst())) {
            domain.frames = 0;
            node.step(new DiscoveryInput.FrameIn(node.links.iterator().next(), told.number(), told.encode()));

            assertThat(node.known).containsKey(unheard.id);
            assertThat(domain.frames).isEqualTo(node == newcomer ? 0 : ExchangeChannel.RUMOUR_PEERS);
        }
    }

    @Test
    void aLinkForOneCircuitCostsFewFramesAndForgetsNobody() {
        grow(NODES);
        Node one = nodes.getLast();
        Node other = nodes.stream()
                .filter(node -> node != one && !one.links.contains(node.id))
                .findFirst()
                .orElseThrow();
        for (int i = 0; i < ExchangeChannel.ECHO_PEERS; i++) {
            domain.link(one, other);
            domain.cut(one, other);
        }
        // Nodes joined at whole seconds, and send their summaries then.
        domain.run(700);
        domain.frames = 0;
        domain.dials = 0;
        domain.link(one, other);
        domain.run(100);
        assertThat(domain.frames).isEqualTo(4);
        domain.cut(one, other);
        domain.framesPass = false;
        domain.run(HOUR);
        assertThat(domain.allKnowAll()).isTrue();
        assertThat(domain.dials).isZero();
    }

    /** Before and after the records of the other half have expired; each half is a large mesh with links enough. */
    @ParameterizedTest
    @ValueSource(ints = {3, 30})
    void aPartitionHealsWithinSecondsAndThenGrowsManyLinks(int hours) {
        grow(52);
        List<Node> east =
                nodes.stream().filter(node -> nodes.indexOf(node) / 4 % 2 == 0).toList();
        east.forEach(node -> node.island = 1);
        east.forEach(node -> domain.move(node, 1));
        domain.run((hours - 1) * HOUR);
        domain.dials = 0;
        domain.run(HOUR);
        assertThat(domain.dials / nodes.size())
                .isLessThanOrEqualTo(HOUR / DialPlanner.LARGE_MESH_PROBE_MILLIS + HOUR / MissedPeers.ROUND_MILLIS);
        assertThat(east.getFirst().known).hasSize((hours > 24 ? east.size() : nodes.size()) - 1);

        east.forEach(node -> node.island = 0);
        domain.run(MissedPeers.ROUND_MILLIS + 1_000);
        assertThat(domain.connected()).isTrue();
        domain.run(8 * MINUTE);
        assertThat(domain.allKnowAll()).isTrue();
        domain.run(20 * MINUTE);
        assertThat(east.stream()
                        .flatMap(node -> node.links.stream())
                        .filter(peer -> !east.contains(domain.nodes.get(peer))))
                .hasSizeGreaterThan(east.size());
    }

    @Test
    void aNodeThatIsCutOffDialsAFewPeersInEachRoundAndComesBackWithinOne() {
        grow(NODES);
        Node node = nodes.getLast();
        domain.move(node, 1);
        domain.run(HOUR);
        node.dialled = 0;
        domain.run(HOUR);
        assertThat(node.dialled)
                .isLessThanOrEqualTo(HOUR / DialPlanner.HOPELESS_GAP_MILLIS
                        + DialPlanner.MAX_PENDING * HOUR / MissedPeers.ROUND_MILLIS
                        + 5);
        domain.move(node, 0);
        domain.run(MissedPeers.ROUND_MILLIS + 1_000);
        assertThat(node.links).hasSizeGreaterThanOrEqualTo(8);
    }

    @Test
    void onePeerWithAWrongClockMakesNobodyDoubtTheirOwn() {
        grow(NODES);
        Node wrong = nodes.getFirst();
        for (int i = 0; i < 4; i++) {
            wrong.machine.moveClock(HOUR);
            wrong.step(new DiscoveryInput.Advertise(any(), null, null, null, null, null));
            domain.run(MINUTE);
        }
        assertThat(nodes.subList(1, NODES))
                .noneMatch(node -> node.core.status(node.machine.clocks()).clockSuspect());
    }
}
