package org.nonos.mesh.gateway.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.event.OperatorEventTable.KeptEvent;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.PinTable;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.topology.EstablishedNodes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Gateways that exchange operator events, in virtual time. */
class EventExchangeTest {
    private final Map<NodeId, Gateway> gateways = new LinkedHashMap<>();
    private final Deque<Runnable> wire = new ArrayDeque<>();
    private final Gateway alice = gateway(1);
    private final Gateway bob = gateway(2);
    private final Gateway carol = gateway(3);
    private long nowMillis = 1_800_000_000_000L;

    private final class Gateway implements EventLog.Storage {
        final HybridIdentity keys;
        final NodeId id;
        final Map<Bytes32, byte[]> disk = new HashMap<>();
        final List<String> refusals = new ArrayList<>();
        EventExchange exchange;
        boolean deaf;
        int sent;

        Gateway(int number) {
            keys = TestIdentities.of(number);
            id = keys.classical().nodeId();
            restart();
        }

        void restart() {
            exchange = new EventExchange(
                    new EventLog(keys, this),
                    (to, payload) -> {
                        sent++;
                        if (!gateways.get(to).deaf) {
                            wire.add(() -> gateways.get(to).exchange.received(id, payload, now()));
                        }
                    },
                    refusals::add);
        }

        OperatorEvent issue(String type) {
            OperatorEvent event = event(keys.classical(), type);
            exchange.keep(EventRecord.countersign(event, keys), now());
            return event;
        }

        List<OperatorEvent> listed() {
            return exchange.log().newestFirst(nowMillis).stream()
                    .map(KeptEvent::event)
                    .toList();
        }

        @Override
        public Map<Bytes32, byte[]> load() {
            return Map.copyOf(disk);
        }

        @Override
        public void put(Bytes32 event, byte[] row) {
            disk.put(event, row);
        }

        @Override
        public void delete(Bytes32 event) {
            disk.remove(event);
        }
    }

    @Test
    void eventsSurviveARestartInOrderAndLeaveTheDiskAfterAWeek() {
        OperatorEvent first = alice.issue("first");
        OperatorEvent second = alice.issue("second");
        alice.disk.put(Bytes32.ZERO, new byte[3]);
        alice.restart();
        assertThat(alice.listed()).containsExactly(second, first);
        nowMillis += OperatorEventTable.LIFE_MILLIS + 1;
        assertThat(alice.listed()).isEmpty();
        assertThat(alice.disk).isEmpty();
    }

    @Test
    void aNodeThatWasAwayForAnHourCatchesUpWithoutTheIssuer() {
        link(alice, bob);
        OperatorEvent event = alice.issue("maintenance");
        run(3_600);
        bob.restart();
        link(bob, carol);
        assertThat(carol.listed()).containsExactly(event);
        assertThat(carol.exchange.log().isPostQuantum(event))
                .as("nothing is pinned")
                .isFalse();
    }

    @Test
    void anEventOfAPinnedIssuerCountsOnlyWithThatKeysSignature() {
        carol.keys.pins().pin(alice.id, TestIdentities.keyHash(1), PinTable.Source.INVITATION);
        OperatorEvent event = alice.issue("true");
        carol.exchange.gossiped(event.encode(), now());
        bob.exchange.gossiped(event(alice.keys.classical(), "forged").encode(), now());
        bob.exchange.keep(EventRecord.countersign(event, TestIdentities.of(1, 9, true)), now());
        link(bob, carol);
        assertThat(carol.listed()).isEmpty();
        assertThat(carol.refusals).containsExactly("event-without-pinned-key", "event-without-pinned-key");
        link(alice, carol);
        assertThat(carol.listed()).containsExactly(event);
        assertThat(carol.exchange.log().isPostQuantum(event)).isTrue();
    }

    @Test
    void aCountersignatureFollowsItsEventThroughANodeThatPinsNothing() {
        carol.keys.pins().pin(alice.id, TestIdentities.keyHash(1), PinTable.Source.INVITATION);
        link(alice, bob);
        link(bob, carol);
        OperatorEvent event = alice.issue("notice");
        gateways.values().forEach(it -> it.exchange.gossiped(event.encode(), now()));
        run(1);
        assertThat(gateways.values()).allMatch(it -> it.listed().equals(List.of(event)));
    }

    @Test
    void aCountersignatureOfAnotherNodeOrEventDoesNotDecode() {
        OperatorEvent event = alice.issue("notice");
        EventRecord moved = new EventRecord(
                alice.issue("other"), EventRecord.countersign(event, alice.keys).countersignature());
        assertThat(List.of(moved, EventRecord.countersign(event, bob.keys)))
                .noneMatch(it -> EventRecord.decode(it.encode()).isOk());
    }

    @Test
    void aLostAnnouncementIsRepaired() {
        link(alice, bob);
        bob.deaf = true;
        OperatorEvent event = alice.issue("notice");

        bob.deaf = false;
        run(EventExchange.SUMMARY_MILLIS / 1_000);
        assertThat(bob.listed()).containsExactly(event);
    }

    @Test
    void aPeerCanNeitherPushEventsNorSetThePace() {
        link(alice, bob);
        alice.deaf = true;
        EventRecord pushed = new EventRecord(event(alice.keys.classical(), "pushed"), Optional.empty());
        bob.exchange.received(alice.id, new EventMessage.Item(pushed.ref().id(), pushed.encode()).encode(), now());
        assertThat(bob.listed()).isEmpty();
        bob.sent = 0;
        EventMessage flood = new EventMessage.Have(IntStream.range(0, 100)
                .mapToObj(i -> new EventMessage.Ref(Hashes.sha256(new byte[i]), true))
                .toList());
        for (int second = 0; second < 300; second++) {
            bob.exchange.received(alice.id, flood.encode(), now());
            assertThat(bob.sent).isLessThanOrEqualTo(EventExchange.WANT_BURST + 4 * second);
            run(1);
        }
        assertThat(bob.sent).isBetween(OperatorEventTable.MAX_EVENTS, OperatorEventTable.MAX_EVENTS + 30);
    }

    @Test
    void anEstablishedIssuersCountersignatureIsFetchedAheadOfAFlood() {
        bob.keys.pins().pin(alice.id, TestIdentities.keyHash(1), PinTable.Source.INVITATION);
        bob.exchange.log().reserveFor(new EstablishedNodes(List.of(alice.id)));
        link(alice, bob);
        List<EventMessage.Ref> flood = IntStream.range(0, 400)
                .mapToObj(i -> new EventMessage.Ref(Hashes.sha256(new byte[i]), true))
                .toList();
        bob.exchange.received(alice.id, new EventMessage.Have(flood).encode(), now());
        OperatorEvent event = alice.issue("notice");
        bob.exchange.gossiped(event.encode(), now());
        run(2);
        assertThat(bob.listed()).containsExactly(event);
    }

    private Gateway gateway(int number) {
        Gateway made = new Gateway(number);
        gateways.put(made.id, made);
        return made;
    }

    private OperatorEvent event(Signer issuer, String type) {
        return OperatorEvent.sign(issuer, ++nowMillis, type, new TreeMap<>());
    }

    private Clocks now() {
        return new Clocks(nowMillis, nowMillis * 1_000);
    }

    private void link(Gateway one, Gateway other) {
        one.exchange.linkUp(other.id, now());
        other.exchange.linkUp(one.id, now());
        run(3);
    }

    private void run(long seconds) {
        for (long second = 0; second < seconds; second++) {
            nowMillis += 1_000;
            gateways.values().forEach(it -> it.exchange.tick(now()));
            while (!wire.isEmpty()) {
                wire.remove().run();
            }
        }
    }
}
