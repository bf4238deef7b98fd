package org.nonos.mesh.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.routing.MiniMesh.id;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.onion.handshake.OnionKeys;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;
import org.nonos.mesh.protocol.trust.TrustLevel;

/** One node among 20 honest relays, with a gateway that checks addresses and peers that act as witnesses. */
class AddressChecksTest {
    private static final long MINUTE = 60_000;

    private final RollNode node = new RollNode(40);
    private final Map<NodeId, RollLine> answering = new HashMap<>();
    private final Set<NodeId> answeringOnlyUs = new HashSet<>();
    private final Set<NodeId> knownToHostileWitnesses = new HashSet<>();

    @BeforeEach
    void verifyTheHonestRelays() {
        IntStream.rangeClosed(1, RollNode.LISTED).forEach(relay -> answer(relay, RollNode.address(relay)));
        node.others = this::carryOut;
        node.start();
        assertThat(verified()).hasSize(RollNode.LISTED);
    }

    private byte[] answer(int relay, String address) {
        byte[] line = node.lineOf(relay, address);
        answering.put(id(relay), RollLine.read(line).asOptional().orElseThrow());
        return line;
    }

    private void carryOut(RoutingEffect effect) {
        switch (effect) {
            case RoutingEffect.CheckAddress(NodeId id, Endpoint at) ->
                node.tell(new RoutingInput.AddressChecked(
                        id,
                        at,
                        answering.containsKey(id)
                                && answering.get(id).endpoint().equals(at)));
            case RoutingEffect.Dial dial ->
                node.tell(new RoutingInput.LinkUp(dial.peer(), dial.endpoints().getFirst()));
            case RoutingEffect.Send(NodeId peer, RollMessage.AskSummary(long salt)) ->
                say(
                        peer,
                        new RollMessage.Summary(answering.values().stream()
                                .filter(line ->
                                        !answeringOnlyUs.contains(line.node()) || answeringOnlyUs.contains(peer))
                                .filter(line -> knownToHostileWitnesses.isEmpty()
                                        || knownToHostileWitnesses.contains(line.node()))
                                .map(line -> Witnesses.fingerprint(salt, line))
                                .toList()));
            default -> {}
        }
    }

    private void say(NodeId peer, RollMessage message) {
        node.tell(new RoutingInput.FrameIn(peer, message.number(), message.encode()));
    }

    private Set<NodeId> verified() {
        return node.effects(RoutingEffect.StorersChanged.class)
                .getLast()
                .storers()
                .verified()
                .networks()
                .keySet();
    }

    private long checksAt(String prefix) {
        return node.effects(RoutingEffect.CheckAddress.class).stream()
                .filter(check -> check.endpoint().host().startsWith(prefix))
                .count();
    }

    @Test
    @Tag("slow")
    void aNetworkHasOneShareOfTheMiddleHopsAndInventedAddressesHaveNone() {
        IntStream.range(50, 100).forEach(i -> node.tell(new RoutingInput.RollLineIn(answer(i, "12.0." + i + ".1:1"))));
        IntStream.range(100, 200).forEach(i -> node.line(i, "13." + i + ".0.1:1"));
        node.time.passMillis(10 * MINUTE);
        List<NodeId> middles =
                Stream.generate(() -> node.pathTo(20).get(1)).limit(950).toList();
        assertThat(answering.keySet()).containsAll(middles);
        // One of the 19 networks besides those of guard and destination: 50, with a standard deviation of 7.
        assertThat(middles.stream()
                        .filter(id -> answering.get(id).endpoint().host().startsWith("12."))
                        .count())
                .isBetween(29L, 71L);
    }

    @Test
    void forgedLinesInGossipSendAnAddressGroupOneHandshakeAnHour() {
        IntStream.range(50, 100).forEach(i -> node.line(i, "13.0.0.1:" + i));
        node.time.passMillis(150 * MINUTE);
        assertThat(checksAt("13.")).isEqualTo(3);
    }

    @Test
    void aPeerThatRecommendsForgedLinesRunsOutOfCreditAndDelaysNoOther() {
        say(
                id(1),
                new RollMessage.Proven(IntStream.range(100, 200)
                        .mapToObj(i -> node.lineOf(i, "13." + i + ".0.1:1"))
                        .toList()));
        say(id(2), new RollMessage.Proven(List.of(answer(50, "12.0.0.1:1"))));
        node.time.passMillis(5 * MINUTE);
        assertThat(checksAt("13.")).isBetween((long) CheckQueue.MAX_CREDITS, CheckQueue.MAX_CREDITS + 5L);
        assertThat(verified()).contains(id(50));
    }

    @Test
    void aRecommendedLineNeedsItsSignature() {
        byte[] line = answer(50, "12.0.0.1:1");
        line[line.length - 1] ^= 1;
        say(id(1), new RollMessage.Proven(List.of(line)));
        node.time.passMillis(MINUTE);
        assertThat(checksAt("12.")).isZero();
    }

    @Test
    void forgedNeighboursDoNotKeepARelayOutOfItsAddressGroup() {
        IntStream.range(60, 64).forEach(i -> node.line(i, "12.0.0.1:" + i));
        node.time.passMillis(MINUTE);
        say(id(1), new RollMessage.Proven(List.of(answer(50, "12.0.0.1:1"))));
        node.time.passMillis(5 * MINUTE);
        assertThat(verified()).contains(id(50));
    }

    @Test
    void aRelayThatAnswersOnlyThisNodesChecksIsNeverUsed() {
        answeringOnlyUs.add(id(50));
        say(id(1), new RollMessage.Proven(List.of(answer(50, "12.0.0.1:1"))));
        node.time.passMillis(120 * MINUTE);
        assertThat(checksAt("12.")).isEqualTo(1);
        assertThat(verified()).doesNotContain(id(50));
    }

    @Test
    void witnessesCannotNarrowTheChoiceToAFewRelays() {
        IntStream.rangeClosed(1, 5).mapToObj(MiniMesh::id).forEach(knownToHostileWitnesses::add);
        node.time.passMillis(360 * MINUTE);
        assertThat(verified()).hasSize(RollNode.LISTED);
    }

    @Test
    void checksOutlastARestartAndAreRepeatedDaily() {
        long before = checksAt("");
        node.start();
        assertThat(checksAt("")).isEqualTo(before);
        answering.remove(id(20));
        node.time.passMillis(25 * 60 * MINUTE);
        assertThat(checksAt("")).isGreaterThanOrEqualTo(before + RollNode.LISTED);
        assertThat(verified()).hasSize(RollNode.LISTED - 1).doesNotContain(id(20));
    }

    @Test
    void aDialBackGoesOnlyToTheHostOfTheLinkAndOnlyAFewTimes() {
        node.seen.clear();
        IntStream.range(40_512, 40_600).forEach(port -> say(id(3), new RollMessage.AskDialBack(port)));
        node.time.passMillis(1_000);
        assertThat(checksAt("11.3.0.1")).isEqualTo(checksAt("")).isEqualTo(4);
        assertThat(node.seen)
                .containsOnlyOnce(
                        new RoutingEffect.Send(id(3), new RollMessage.DialledBack(new Endpoint("11.3.0.1", 40_512))));
    }

    @Test
    void guardsAreDrawnFromVerifiedNetworks() {
        IntStream.range(100, 250)
                .forEach(i -> node.tell(new RoutingInput.RecordSeen(
                        id(i), new byte[OnionKeys.PUBLIC_BYTES], List.of("13." + i + ".0.1:1"))));
        IntStream.range(100, 250).forEach(i -> node.line(i, "13." + i + ".0.1:1"));
        List<NodeId> first = node.guards();
        first.forEach(guard -> node.tell(new RoutingInput.TrustChanged(guard, TrustLevel.DISTRUSTED, 0)));
        node.time.passMillis(5 * MINUTE);
        assertThat(node.guards()).hasSizeGreaterThan(first.size()).isSubsetOf(answering.keySet());
    }

    @Test
    void aHiddenNodeChecksNothing() {
        node.tell(new RoutingInput.Hidden(true));
        say(id(1), new RollMessage.Proven(List.of(answer(50, "12.0.0.1:1"))));
        node.time.passMillis(20 * MINUTE);
        assertThat(checksAt("12.")).isZero();
    }
}
