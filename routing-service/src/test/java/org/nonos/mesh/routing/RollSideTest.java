package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.topology.DoorList;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.routing.topology.Nodes;
import org.nonos.mesh.routing.topology.Roll;
import org.nonos.mesh.routing.topology.TopologyTable;
import org.nonos.mesh.simulation.SimulatedHost;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Nodes 0 to 4 are linked with each other; what one sends arrives at once. */
class RollSideTest {

    private static final long MINUTE = 30_000_000;
    private static final int PEERS = 5;

    private final Map<NodeId, Node> mesh = new HashMap<>();
    private final VirtualTime time = new VirtualTime();
    private final SimulatedHost host = new SimulatedHost(time, MINUTE * 60_000);

    private final class Node {
        final IdentityKey key;
        final Nodes nodes;
        final Roll roll;
        final RollSide side;
        final List<RoutingEffect> seen = new ArrayList<>();

        Node(int number) {
            key = key(number);
            nodes = new Nodes(key.nodeId(), 10_000);
            roll = new Roll(new Realm("test"), nodes, 10_000);
            TopologyTable topology = new TopologyTable(10_000);
            side = new RollSide(
                    key.nodeId(),
                    roll,
                    nodes,
                    new PeerRecords(
                            nodes,
                            new RelayDialler(nodes, new BuildPace(RoutingLimits.DEFAULT)),
                            RoutingLimits.DEFAULT),
                    new LinkStateExchange(
                            nodes,
                            topology,
                            new LinkStatePublisher(RoutingLimits.DEFAULT, MiniMesh.CYCLES, nodes, topology)),
                    new RelayDialler(nodes, new BuildPace(RoutingLimits.DEFAULT)),
                    (_, _) -> {},
                    new Random(number));
        }

        void tick() {
            side.tick(host.clocks(), this::carryOut);
            time.passMillis(0);
        }

        void carryOut(RoutingEffect effect) {
            seen.add(effect);
            if (effect instanceof RoutingEffect.Send(NodeId peer, RollMessage message)) {
                RoutingInput.FrameIn frame = new RoutingInput.FrameIn(key.nodeId(), message.number(), message.encode());
                time.after(0, () -> mesh.get(peer).side.frame(frame, host.clocks(), mesh.get(peer)::carryOut));
            } else if (effect instanceof RoutingEffect.SignRollLine sign) {
                time.after(
                        0,
                        () -> side.signed(
                                ((RoutingInput.RollLineSigned) sign.signedBy(key)).line(),
                                host.clocks(),
                                this::carryOut));
            }
        }
    }

    @Test
    void aNewcomerReadsTheRollFromThreePeersAndDrawsFromItThen() {
        Node newcomer = mesh(600);
        assertThat(newcomer.nodes.rollServes()).isFalse();
        newcomer.tick();
        newcomer.tick();
        assertThat(newcomer.roll.size()).isEqualTo(600);
        assertThat(newcomer.nodes.rollServes()).isTrue();
        assertThat(newcomer.seen.stream()
                        .filter(effect -> effect instanceof RoutingEffect.Send(NodeId _, RollMessage.Ask _))
                        .map(effect -> ((RoutingEffect.Send) effect).peer())
                        .distinct())
                .hasSize(3);
        long asked = newcomer.seen.size();
        newcomer.tick();
        assertThat(newcomer.seen).hasSize((int) asked);
    }

    @Test
    void whoLacksAFewLinesIsToldOnlyTheirSlices() {
        Node back = mesh(600);
        Roll whole = mesh.get(key(1).nodeId()).roll;
        IntStream.range(0, Roll.SLICES)
                .boxed()
                .flatMap(whole::slice)
                .skip(2)
                .forEach(line -> back.roll.add((RollLine) line));

        back.tick();

        assertThat(back.roll.digest()).isEqualTo(whole.digest());
        assertThat(linesTold()).as("by three peers").isBetween(2, 60);
    }

    @Test
    void whoTellsNoDigestsIsToldEverything() {
        Node back = mesh(100);
        RollMessage.Ask ask = new RollMessage.Ask(0, 1);
        Node peer = mesh.get(key(1).nodeId());

        peer.side.frame(
                new RoutingInput.FrameIn(back.key.nodeId(), ask.number(), ask.encode()), host.clocks(), peer::carryOut);

        assertThat(linesTold()).isEqualTo(100);
    }

    private int linesTold() {
        return mesh.values().stream()
                .flatMap(node -> node.seen.stream())
                .mapToInt(effect -> effect instanceof RoutingEffect.Send(NodeId _, RollMessage.Slices slices)
                        ? slices.lines().size()
                        : 0)
                .sum();
    }

    @Test
    void fromThenOnItReadsFromOnePeerAnHour() {
        Node newcomer = mesh(3);
        newcomer.tick();
        newcomer.tick();
        newcomer.seen.clear();
        for (int minute = 0; minute < 120; minute++) {
            time.passMillis(60_000);
            newcomer.tick();
        }
        assertThat(newcomer.seen.stream()
                        .filter(effect -> effect instanceof RoutingEffect.Send(NodeId _, RollMessage.Ask _)))
                .hasSizeBetween(1, 3);
        assertThat(newcomer.nodes.rollServes()).isTrue();
    }

    @Test
    void whatANewPeerKnowsMoreReachesEverybodyWithinAMinute() {
        Node away = mesh(3);
        // So long that gossip would have brought the line.
        passSeconds(480);
        NodeId hidden = key(78).nodeId();
        away.roll.add(line(77, "17.0.0.1:1"));
        away.nodes.doors().add(DoorList.signed(key(78), host.clocks().wallMillis(), List.of(key(77).nodeId())));

        // Its link with node 1 is a new one.
        away.side.linkDown(key(1).nodeId());
        passSeconds(60);

        assertThat(mesh.values()).allSatisfy(node -> {
            assertThat(node.roll.size()).isEqualTo(4);
            assertThat(node.nodes.doors().find(hidden)).isPresent();
        });
        passSeconds(60);
        mesh.values().forEach(node -> node.seen.clear());
        passSeconds(600);
        assertThat(mesh.values()).allSatisfy(node -> assertThat(node.seen).isEmpty());
    }

    @Test
    void aLineThatGossipIsStillSpreadingSetsOffNoFurtherReadings() {
        Node away = mesh(3);
        passSeconds(90);
        away.roll.add(line(77, "17.0.0.1:1"));
        away.side.linkDown(key(1).nodeId());
        passSeconds(60);
        assertThat(mesh.values().stream().filter(node -> node.roll.size() == 4))
                .containsExactlyInAnyOrder(away, mesh.get(key(1).nodeId()));
    }

    private void passSeconds(int seconds) {
        for (int second = 0; second < seconds; second++) {
            time.passMillis(1_000);
            mesh.values().forEach(Node::tick);
        }
    }

    @Test
    void slicesThatNobodyAskedForAndLinesOfNobodyAddNothing() {
        Node newcomer = mesh(0);
        byte[] good = line(77, "17.0.0.1:1").encode();
        byte[] forged = line(78, "18.0.0.1:1").encode();
        forged[forged.length - 1] ^= 1;
        NodeId peer = key(1).nodeId();
        RollMessage.Slices slices = new RollMessage.Slices(0, 256, List.of(good));
        newcomer.side.frame(
                new RoutingInput.FrameIn(peer, slices.number(), slices.encode()), host.clocks(), newcomer::carryOut);
        newcomer.side.gossiped(forged, host.clocks(), newcomer::carryOut);
        assertThat(newcomer.roll.size()).isZero();
        newcomer.side.gossiped(good, host.clocks(), newcomer::carryOut);
        assertThat(newcomer.roll.size()).isEqualTo(1);
    }

    @Test
    void whoeverWasDialledIsOnTheRollForAsLongAsItHasBeenUp() {
        Node node = mesh(0);
        node.side.onionKeys(new byte[1_216]);
        node.tick();
        assertThat(own(node)).isEmpty();
        node.side.reached(new RoutingInput.Reached(List.of(new Endpoint("11.0.0.1", 40_512)), true), time.nowMillis());
        List<Long> issued = new ArrayList<>();
        for (int minute = 0; minute < 24 * 60; minute++) {
            node.tick();
            time.passMillis(60_000);
        }
        own(node).forEach(line -> issued.add(line.issuedMinute() - MINUTE));
        assertThat(own(node).getFirst().holdsMinutes()).isEqualTo(15);
        assertThat(own(node).getLast().holdsMinutes()).isGreaterThan(12 * 60);
        // Each after three quarters of the last one's time, so ever more seldom.
        assertThat(issued).startsWith(0L, 12L, 24L).hasSizeBetween(8, 14);
    }

    @Test
    void onALongRollOnlyWhoHasALineAlreadySignsOneInItsFirstHour() {
        Node early = mesh(300);
        Node late = mesh.get(key(1).nodeId());
        for (Node node : List.of(early, late)) {
            node.side.onionKeys(new byte[1_216]);
            node.side.reached(
                    new RoutingInput.Reached(List.of(new Endpoint("11.0.0.1", 40_512)), true), time.nowMillis());
        }

        passSeconds(3_000);

        assertThat(early.roll.size()).isEqualTo(301);
        assertThat(own(early)).hasSizeGreaterThan(2);
        assertThat(own(late)).isEmpty();
    }

    private static List<RollLine> own(Node node) {
        return node.seen.stream()
                .filter(effect -> effect instanceof RoutingEffect.PublishRollLine)
                .map(effect -> RollLine.decode(((RoutingEffect.PublishRollLine) effect).encoded())
                        .asOptional()
                        .orElseThrow())
                .toList();
    }

    /** @return node 0, which knows nothing; the others know so many lines */
    private Node mesh(int lines) {
        List<RollLine> known = new ArrayList<>();
        for (int i = 0; i < lines; i++) {
            known.add(line(100 + i, (20 + i / 250) + "." + i % 250 + ".0.1:1"));
        }
        for (int number = 0; number < PEERS; number++) {
            Node node = new Node(number);
            mesh.put(node.key.nodeId(), node);
            for (int peer = 0; peer < PEERS; peer++) {
                if (peer != number) {
                    node.nodes.record(key(peer).nodeId(), new byte[32], List.of());
                    node.nodes.linkUp(key(peer).nodeId(), "1" + peer + ".0.0.1:1");
                }
            }
            if (number > 0) {
                known.forEach(node.roll::add);
            }
        }
        return mesh.get(key(0).nodeId());
    }

    private static RollLine line(int node, String place) {
        Endpoint endpoint = Endpoint.parse(place).asOptional().orElseThrow();
        return RollLine.signed(
                key(node),
                SampleRecords.rollClaim(endpoint)
                        .issuedMinute(MINUTE)
                        .holdsMinutes(2_880)
                        .build());
    }

    private static IdentityKey key(int node) {
        return new IdentityKey(HexFormat.of().parseHex("%064x".formatted(node)));
    }
}
