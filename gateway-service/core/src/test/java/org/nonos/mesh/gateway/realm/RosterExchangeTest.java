package org.nonos.mesh.gateway.realm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.realm.KeyReport;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.realm.RosterMessage;
import org.nonos.mesh.protocol.wire.ByteWriter;

class RosterExchangeTest {

    private final Map<NodeId, Node> online = new LinkedHashMap<>();
    private final List<String> refusals = new ArrayList<>();
    private long nowMillis = 1_800_000_000_000L;
    private boolean clockConfirmed = true;
    private int sentBytes;

    private final class Node {
        final NodeId id;
        final KeyRoster roster;
        final RosterExchange exchange;
        RealmKeys keys;

        Node(int number, int... keyNumbers) {
            id = TestIdentities.key(number).nodeId();
            keys = TestKeys.keys(keyNumbers);
            roster = new KeyRoster(id, keys, KeyRoster.MAX_MEMBERS);
            exchange = new RosterExchange(roster, TestIdentities.key(number), this::send, refusals::add);
            online.put(id, this);
        }

        private boolean send(NodeId peer, byte[] payload) {
            if (!online.containsKey(peer)) {
                return false;
            }
            sentBytes += payload.length;
            online.get(peer).exchange.received(id, payload, nowMillis);
            return true;
        }

        List<Member.State> stateOf(Node other) {
            return roster.members(Map.of()).stream()
                    .filter(it -> it.node().equals(other.id))
                    .map(it -> it.state(keys.fingerprints()))
                    .toList();
        }
    }

    private final Node near = new Node(1, 1);
    private final Node middle = new Node(2, 1);
    private final Node far = new Node(3, 1);

    @BeforeEach
    void formAChain() {
        link(near, middle);
        link(middle, far);
    }

    @Test
    void aMemberThatIsNoPeerIsSeenThroughAChangeOfKey() {
        change(near, 2, 1);
        assertThat(near.stateOf(far)).containsExactly(Member.State.LACKING);
        change(far, 1, 2);
        assertThat(near.stateOf(far)).containsExactly(Member.State.CURRENT);
        change(near, 2);
        assertThat(near.stateOf(far)).containsExactly(Member.State.EXTRA);
        assertThat(near.stateOf(middle)).containsExactly(Member.State.EXCLUDED);
        assertThat(Stream.of(far.id, middle.id).map(near.roster::isMember)).containsExactly(true, false);
        assertThat(refusals).isEmpty();
    }

    @Test
    void anOfflineMemberIsKnownToNewcomersAndAfterARestartForAMonth() {
        online.remove(far.id);
        Node newcomer = new Node(4, 2, 1);
        link(newcomer, near);
        Node restarted = new Node(4, 2, 1);
        restarted.roster.restore(newcomer.roster.saved());
        pass(KeyRoster.KEEP_MILLIS - 1);
        assertThat(restarted.stateOf(far)).containsExactly(Member.State.LACKING);
        pass(1);
        assertThat(restarted.stateOf(far)).isEmpty();
        assertThat(restarted.stateOf(middle)).containsExactly(Member.State.LACKING);
    }

    @Test
    void anUnconfirmedJumpOfTheClockForgetsNoMember() {
        online.keySet().retainAll(List.of(near.id));
        clockConfirmed = false;
        pass(2 * KeyRoster.KEEP_MILLIS);
        pass(-2 * KeyRoster.KEEP_MILLIS);
        assertThat(near.stateOf(far)).containsExactly(Member.State.CURRENT);
    }

    @Test
    void aNodeRestoredWithAnEarlierClockCorrectsItsReport() {
        change(far, 2, 1);
        change(near, 2, 1);
        nowMillis -= 3_600_000;
        link(middle, new Node(3, 1));
        assertThat(near.stateOf(far)).containsExactly(Member.State.LACKING);
    }

    @Test
    void aLinkBetweenNodesThatAgreeCostsOnlyTwoSummaries() {
        sentBytes = 0;
        link(near, far);
        pass(3_600_000);
        assertThat(sentBytes).isEqualTo(2 * 513);
    }

    @Test
    void aMemberCanClaimNeitherAKeyThatItLacksNorAnothersName() {
        change(near, 2, 1);
        byte[] report = KeyReport.sign(TestIdentities.key(3), nowMillis + 9, TestKeys.keys(9, 1))
                .encode();
        System.arraycopy(HexFormat.of().parseHex(near.keys.fingerprints().getFirst()), 0, report, 41, 8);
        byte[] claim = Arrays.copyOf(report, report.length - 64);
        assertThat(near.roster.accept(signed(claim, 2), nowMillis)).contains("forged-key-report");
        assertThat(near.roster.accept(signed(claim, 3), nowMillis)).isEmpty();
        assertThat(near.stateOf(far)).containsExactly(Member.State.LACKING);
    }

    @Test
    void aLinkedPeerIsListedWithoutAReport() {
        NodeId guest = TestIdentities.key(9).nodeId();
        assertThat(near.roster.members(Map.of(guest, near.keys.fingerprints())))
                .contains(new Member(guest, near.keys.fingerprints(), true, Optional.empty()));
    }

    @Test
    void aFullRosterEvictsOnlyExcludedNodes() {
        KeyRoster roster = new KeyRoster(near.id, TestKeys.keys(1), 2);
        int[] keyOfNode = {9, 1, 9, 1, 1};
        assertThat(IntStream.range(0, keyOfNode.length)
                        .mapToObj(i -> roster.accept(
                                        KeyReport.sign(
                                                TestIdentities.key(10 + i), nowMillis, TestKeys.keys(keyOfNode[i])),
                                        nowMillis)
                                .orElse("")))
                .containsExactly("", "", "roster-full", "", "roster-full");
        assertThat(roster.isFull()).isTrue();
    }

    @Test
    void moreReportsThanFitAMessageAllArrive() {
        IntStream.rangeClosed(0, RosterMessage.MAX_REPORTS)
                .forEach(i ->
                        far.roster.accept(KeyReport.sign(TestIdentities.key(10 + i), nowMillis, far.keys), nowMillis));
        pass(0);
        assertThat(near.roster.members(Map.of())).hasSize(RosterMessage.MAX_REPORTS + 3);
    }

    private static KeyReport signed(byte[] claim, int signer) {
        byte[] signature = TestIdentities.key(signer).sign(SignatureDomain.KEY_REPORT, claim);
        return KeyReport.decode(new ByteWriter().bytes(claim).bytes(signature).toArray())
                .asOptional()
                .orElseThrow();
    }

    private void change(Node node, int... keys) {
        node.keys = TestKeys.keys(keys);
        pass(0);
    }

    private void link(Node one, Node other) {
        one.exchange.linkDown(other.id);
        one.exchange.linkUp(other.id);
        other.exchange.linkUp(one.id);
        pass(0);
    }

    private void pass(long millis) {
        nowMillis += millis;
        for (int round = 0; round < 6; round++) {
            online.values().forEach(node -> node.exchange.tick(node.keys, nowMillis, clockConfirmed));
        }
    }
}
