package org.nonos.mesh.gateway.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.gateway.event.EventMesh.numbers;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.event.EventMesh.Node;
import org.nonos.mesh.gateway.event.EventMessage.Aged;
import org.nonos.mesh.gateway.event.EventMessage.Span;
import org.nonos.mesh.gateway.event.FeedId.Topic;
import org.nonos.mesh.gateway.identity.HybridIdentity;
import org.nonos.mesh.gateway.identity.PinTable;
import org.nonos.mesh.gateway.identity.TestIdentities;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.EstablishedNodes;

class EventExchangeTest {
    private static final NodeId OUTSIDER = TestIdentities.key(99).nodeId();

    private final EventMesh mesh = new EventMesh();
    private final Node alice = mesh.add(1);
    private final Node bob = mesh.add(2);

    private static EventBatch.Verified batch(HybridIdentity issuer, long number, String text) {
        FeedId feed = new FeedId(new Topic(issuer.classical().nodeId(), "notice"), 1);
        return new EventBatch(feed, number, List.of(EventMesh.event(issuer, 0, "notice", text))).sign(issuer);
    }

    private static Span spanOf(EventBatch.Verified it) {
        return new Span(it.batch().feed(), it.batch().number(), it.batch().number());
    }

    private static EventMessage answer(Span span, byte[] encoded) {
        return new EventMessage.Batches(span, List.of(new Aged(0, encoded)));
    }

    private void outsiderBrings(EventBatch.Verified batch) {
        bob.hear(OUTSIDER, new EventMessage.Have(List.of(spanOf(batch))));
        bob.hear(OUTSIDER, answer(spanOf(batch), batch.encoded()));
    }

    @Test
    void aBurstReachesEveryNodeInOrderAndEachBatchIsFetchedOnce() {
        List<Node> all = List.of(alice, bob, mesh.add(3), mesh.add(4), mesh.add(5));
        for (int i = 0; i < all.size(); i++) {
            for (Node earlier : all.subList(0, i)) {
                mesh.link(earlier, all.get(i));
            }
        }

        assertThat(alice.send("notice", numbers(0, 2_000))).containsOnly(0L);

        all.forEach(node -> assertThat(node.texts()).isEqualTo(numbers(0, 2_000)));
        long eventBytes =
                2_000L * EventMesh.event(alice.identity, 0, "notice", "1999").encode().length;
        assertThat(bob.receivedBytes).isBetween(eventBytes, eventBytes * 13 / 10);
    }

    @Test
    void aLateNodeCatchesUpWithoutTheIssuerAndInOrderOverTheIssuersRestart() {
        mesh.link(alice, bob);
        numbers(0, 30).forEach(text -> alice.send("notice", text));
        mesh.pass(1_000);
        alice.restart();
        numbers(30, 60).forEach(text -> alice.send("notice", text));
        mesh.link(alice, bob);
        bob.restart();
        Node late = mesh.add(3);

        mesh.link(bob, late);

        assertThat(late.texts()).isEqualTo(numbers(0, 60));
    }

    @ParameterizedTest
    @ValueSource(longs = {7_200_000, -EventMesh.START_MILLIS, 400 * 86_400_000L})
    void aWrongClockSilencesNobody(long aheadMillis) {
        alice.clockAheadMillis = aheadMillis;
        alice.restart();
        numbers(0, 20).forEach(text -> alice.send("notice", text));
        mesh.link(alice, bob);
        alice.clockAheadMillis = 0;
        alice.restart();
        mesh.link(alice, bob);

        alice.send("notice", "20");
        mesh.pass(1_000);

        assertThat(bob.texts()).isEqualTo(numbers(0, 21));
    }

    @Test
    void anEventExpiresAWeekAfterItWasSentAlsoAtALateNodeAndCannotBeBroughtAgain() {
        alice.send("notice", "old");
        mesh.pass(EventMesh.WEEK_MILLIS / 2);
        mesh.link(alice, bob);
        mesh.pass(EventMesh.WEEK_MILLIS / 2);
        assertThat(bob.texts()).containsExactly("old");
        mesh.pass(1_000);
        assertThat(bob.texts()).containsExactly("gap");
        assertThat(bob.disk.rows(List.of(BatchRows.CONTENT, BatchRows.INDEX))).isEmpty();

        EventBatch.Verified replayed = batch(TestIdentities.of(7), 1, "once");
        bob.tell(new EventInput.LinkUp(OUTSIDER));
        outsiderBrings(replayed);
        assertThat(bob.texts()).contains("once");
        mesh.pass(EventMesh.WEEK_MILLIS + 1);
        bob.restart();
        bob.tell(new EventInput.LinkUp(OUTSIDER));
        outsiderBrings(replayed);
        assertThat(bob.texts()).containsExactly("gap");
    }

    @Test
    void eventsThatExpiredEverywhereWhileANodeWasAwayAreOneGap() {
        mesh.limits = new EventLimits(60_000, 1 << 20, 1 << 20);
        alice.restart();
        mesh.limits = new EventLimits(EventMesh.WEEK_MILLIS, 1 << 20, 1 << 20);
        mesh.link(alice, bob);
        alice.send("notice", "seen");
        alice.send("other", "seen too");
        mesh.unlink(alice, bob);
        alice.send("notice", "missed");
        mesh.pass(61_000);
        alice.restart();

        mesh.link(alice, bob);
        alice.send("notice", "next");

        assertThat(bob.texts("notice")).containsExactly("gap", "seen", "next");
        assertThat(bob.texts("other")).containsExactly("seen too");
        long lastId = bob.journal.lastId();
        bob.restart();
        mesh.link(alice, bob);
        assertThat(bob.read(bob.reader(lastId, Set.of(EventMesh.MESSAGE), Set.of())))
                .isEmpty();
    }

    @Test
    void anOfferThatExpiresBeforeItIsFetchedIsAGap() {
        bob.savesTraffic = true;
        mesh.link(alice, bob);
        alice.send("notice", "missed");
        mesh.pass(EventMesh.WEEK_MILLIS + 1);
        bob.savesTraffic = false;

        mesh.pass(1_000);

        assertThat(bob.texts()).containsExactly("gap");
    }

    @Test
    void aNodeWithoutPeersRefusesMoreThanItCanKeepAndDeliversTheRestLater() {
        mesh.limits = new EventLimits(EventMesh.WEEK_MILLIS, 1 << 20, 1 << 20);
        alice.restart();
        List<String> accepted = numbers(0, 100).stream()
                .filter(text -> alice.send("notice", text) == 0)
                .toList();
        assertThat(accepted).hasSizeBetween(45, 50);
        alice.restart();
        assertThat(alice.send("notice", "too many")).isPositive();
        assertThat(alice.lastSent).isEqualTo(SendOutcome.Kind.UNDELIVERED);

        mesh.link(alice, bob);

        assertThat(bob.texts()).isEqualTo(accepted);
        assertThat(alice.send("notice", "delivered")).isZero();
    }

    @Test
    void aNodeThatHasLostItsJournalFetchesItsOwnEventsAndCanSendAtOnce() {
        mesh.link(alice, bob);
        numbers(0, 60).forEach(text -> alice.send("notice", text));
        mesh.unlink(alice, bob);
        mesh.pass(1_000);
        mesh.limits = new EventLimits(EventMesh.WEEK_MILLIS, 1 << 20, 1 << 20);
        Node restored = mesh.add(1);

        mesh.link(restored, bob);

        assertThat(restored.send("notice", "60")).isZero();
        assertThat(List.of(restored.texts(), bob.texts())).containsOnly(numbers(0, 61));
    }

    @Test
    void inAnOpenMeshAnIssuerIsToldToWaitBeforeItsPeersFallBehind() {
        mesh.closed = false;
        Node carol = mesh.add(3);
        mesh.link(alice, bob);
        mesh.link(bob, carol);
        List<String> accepted = new ArrayList<>();
        int refused = 0;
        for (String text : numbers(0, 450)) {
            long waitMillis = alice.send("notice", text);
            if (waitMillis > 0) {
                refused++;
                assertThat(alice.lastSent).isEqualTo(SendOutcome.Kind.TOO_FAST);
                mesh.pass(waitMillis + 1);
                assertThat(alice.send("notice", text)).isZero();
            }
            accepted.add(text);
        }

        assertThat(refused).isBetween(50, 80);
        assertThat(carol.texts()).isEqualTo(accepted);
    }

    @Test
    void anEventOfAPinnedIssuerCountsOnlyWithThatKeysSignature() {
        bob.identity.pins().pin(alice.id, TestIdentities.keyHash(1), PinTable.Source.INVITATION);
        bob.tell(new EventInput.LinkUp(OUTSIDER));

        outsiderBrings(batch(TestIdentities.of(1, 50, true), 1, "forged"));
        mesh.pass(EventExchange.EXCLUSIVE_MILLIS);
        outsiderBrings(batch(alice.identity, 1, "true"));

        assertThat(bob.texts()).containsExactly("true");
        assertThat(bob.refusals).containsExactly("event-without-pinned-key");
    }

    @Test
    void aBatchWithAChangedByteOrAnotherIssuersEventDoesNotDecode() {
        EventBatch.Verified good = batch(alice.identity, 1, "text");
        assertThat(EventBatch.decode(good.encoded()).asOptional()).isPresent();
        for (int at = 0; at < good.encoded().length; at += 41) {
            byte[] changed = good.encoded().clone();
            changed[at] ^= 1;
            assertThat(EventBatch.decode(changed).asOptional())
                    .as("byte %d", at)
                    .isEmpty();
        }
        EventBatch mixed =
                new EventBatch(good.batch().feed(), 1, List.of(EventMesh.event(bob.identity, 0, "notice", "text")));
        assertThat(EventBatch.decode(mixed.sign(alice.identity).encoded()).asOptional())
                .isEmpty();
    }

    @Test
    void aPeerCannotPushEvents() {
        EventBatch.Verified pushed = batch(alice.identity, 1, "pushed");
        bob.tell(new EventInput.LinkUp(OUTSIDER));

        bob.hear(OUTSIDER, answer(spanOf(pushed), pushed.encoded()));

        assertThat(bob.texts()).isEmpty();
        assertThat(bob.refusals).containsExactly("event-unasked");
    }

    @Test
    void aPeerThatOffersAndWithholdsDelaysATopicByTwoSeconds() {
        mesh.link(alice, bob);
        bob.tell(new EventInput.LinkUp(OUTSIDER));
        bob.hear(OUTSIDER, new EventMessage.Have(List.of(spanOf(batch(alice.identity, 1, "withheld")))));

        alice.send("notice", "delayed");
        assertThat(bob.texts()).isEmpty();
        mesh.pass(EventExchange.EXCLUSIVE_MILLIS);

        assertThat(bob.texts()).containsExactly("delayed");
    }

    @Test
    void aPeerThatSkipsABatchCausesAGapAndCannotKeepThatBatchOut() {
        bob.tell(new EventInput.LinkUp(OUTSIDER));

        outsiderBrings(batch(alice.identity, 2, "second"));
        outsiderBrings(batch(alice.identity, 1, "first"));

        assertThat(bob.texts()).containsExactly("gap", "second", "first");
    }

    @Test
    void aLostAnnouncementOrAnswerIsRepaired() {
        mesh.link(alice, bob);
        bob.loses = EventMessage.Batches.class::isInstance;
        alice.send("notice", "answer");
        bob.loses = EventMessage.Have.class::isInstance;
        alice.send("other", "announcement");
        bob.loses = _ -> false;

        mesh.pass(EventExchange.REQUEST_MILLIS);
        assertThat(bob.texts()).containsExactly("answer");
        mesh.pass(EventExchange.SUMMARY_MILLIS);
        assertThat(bob.texts()).containsExactly("answer", "announcement");
    }

    @Test
    @Tag("slow")
    void aLateNodeGetsMoreFeedsThanItTakesOffersOfAtOnce() {
        mesh.link(alice, bob);
        List<String> topics = numbers(0, PeerOffers.MAX_OFFERS + 20);
        topics.forEach(topic -> alice.send(topic, topic));
        Node late = mesh.add(3);

        mesh.link(bob, late);
        mesh.pass(1_000);

        assertThat(late.texts()).containsExactlyInAnyOrderElementsOf(topics);
    }

    @Test
    void unknownIssuersUseUpOnlyTheirOwnBudget() {
        mesh.closed = false;
        HybridIdentity flooder = TestIdentities.of(7);
        bob.tell(new EventInput.Established(new EstablishedNodes(List.of(alice.id))));
        bob.tell(new EventInput.LinkUp(OUTSIDER));
        Span endless = new Span(batch(flooder, 1, "").batch().feed(), 1, 1_000_000);
        bob.hear(OUTSIDER, new EventMessage.Have(List.of(endless)));
        int answers = 0;
        while (bob.sentOutside.removeLast() instanceof EventMessage.Want(Span wanted)) {
            bob.hear(OUTSIDER, answer(new Span(wanted.feed(), wanted.first(), wanted.first()), new byte[32 * 1024]));
            mesh.pass(EventExchange.EXCLUSIVE_MILLIS);
            answers++;
        }
        assertThat(answers).as("8 MiB, and 1 KiB a second").isBetween(256, 280);

        outsiderBrings(batch(alice.identity, 1, "established"));

        assertThat(bob.texts()).containsExactly("established");
    }

    @Test
    void aNodeNearItsTrafficLimitFetchesLaterAndAGuestNever() {
        Node guest = mesh.add(TestIdentities.of(3, 3, false));
        bob.savesTraffic = true;
        mesh.link(alice, bob);
        mesh.link(alice, guest);

        alice.send("notice", "text");
        assertThat(bob.texts()).isEmpty();
        bob.savesTraffic = false;
        mesh.pass(1_000);

        assertThat(bob.texts()).containsExactly("text");
        assertThat(guest.texts()).isEmpty();
    }
}
