package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.EventStream;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.event.EventAttribute;
import org.nonos.mesh.admin.event.EventType;
import org.nonos.mesh.admin.event.NewOperatorEventJson;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.admin.event.OperatorEventJson;
import org.nonos.mesh.proof.attached.TrapdoorKey;
import org.nonos.mesh.protocol.wire.Hashes;

/** Reads the event stream of whole nodes, as a program does. */
class EventJournalIT {
    private static final int CAPSULES = 60;
    private static TestMesh mesh;

    @BeforeAll
    static void start() throws IOException {
        mesh = TestMesh.of(2).start();
        mesh.awaitLinked();
    }

    @AfterAll
    static void stop() {
        mesh.close();
    }

    private static String publish(String name) {
        return TestMesh.publishCapsule(mesh.node(1), name.getBytes(UTF_8), name)
                .capsule()
                .capsuleId();
    }

    /** Reads up to and including the first event that ends the list. */
    private static List<NodeEvent> read(Call<EventStream<NodeEvent>> call, Predicate<List<NodeEvent>> complete)
            throws IOException {
        List<NodeEvent> events = new ArrayList<>();
        try (EventStream<NodeEvent> stream = mesh.node(2).client().send(call)) {
            do {
                events.add(stream.next().orElseThrow());
            } while (!complete.test(events));
        }
        return events;
    }

    /** Each restart gives a gap for the types of hidden activity. */
    private static List<NodeEvent> withoutGaps(List<NodeEvent> events) {
        return events.stream().filter(it -> !it.is(EventType.GAP)).toList();
    }

    private static List<NodeEvent> readUpTo(long afterId, EventType type, String capsuleId) throws IOException {
        return read(
                EventApi.follow(afterId, Set.of(type), Set.of()),
                events -> events.getLast().get(EventAttribute.CAPSULE_ID).equals(capsuleId));
    }

    @Test
    void aReaderResumesAfterTheNodesRestartAndLearnsOfEachCapsuleOnce() throws IOException {
        NodeEvent seen = readUpTo(0, EventType.CAPSULE_LEARNED, publish("seen")).getLast();
        assertThat(seen.get(EventAttribute.PUBLISHER)).isEqualTo(TestMesh.address(mesh.node(1)));
        List<String> capsules = IntStream.range(0, CAPSULES)
                .mapToObj(i -> publish("missed " + i))
                .toList();

        mesh.node(2).restart();

        List<NodeEvent> events = withoutGaps(read(
                EventApi.follow(seen.id(), Set.of(EventType.CAPSULE_LEARNED), Set.of()),
                it -> withoutGaps(it).size() == CAPSULES));
        assertThat(events)
                .extracting(it -> it.get(EventAttribute.CAPSULE_ID))
                .containsExactlyInAnyOrderElementsOf(capsules);
        assertThat(events).extracting(NodeEvent::id).isSorted().doesNotHaveDuplicates();
        NodeEvent first = read(EventApi.follow(seen.id()), _ -> true).getFirst();
        assertThat(first.is(EventType.GAP)).isTrue();
        assertThat(first.get(EventAttribute.TYPES))
                .contains("link-down", "gossip-item", "transfer-done")
                .doesNotContain("operator-event");
    }

    @Test
    void anUnlistedFetchShowsInTheStreamButLeavesNothingInTheJournal() throws IOException {
        long before = readUpTo(0, EventType.CAPSULE_LEARNED, publish("before"))
                .getLast()
                .id();
        String unlisted = publish("unlisted");
        String listed = publish("listed");
        readUpTo(0, EventType.CAPSULE_LEARNED, unlisted);
        readUpTo(0, EventType.CAPSULE_LEARNED, listed);
        mesh.node(2).mesh("get", unlisted, "-o", "-").done();
        mesh.node(2).client().send(CapsuleApi.remove(unlisted));
        TestMesh.fetch(mesh.node(2), listed);
        Set<EventType> types =
                EnumSet.of(EventType.TRANSFER_STARTED, EventType.TRANSFER_DONE, EventType.CAPSULE_REMOVED);

        List<NodeEvent> live = read(
                EventApi.follow(before, types, Set.of()),
                it -> it.stream().filter(event -> !event.is(EventType.GAP)).count() == 5);
        mesh.node(2).restart();
        List<NodeEvent> kept = read(
                EventApi.follow(before, types, Set.of()), it -> it.getLast().is(EventType.TRANSFER_DONE));

        assertThat(live)
                .filteredOn(it -> it.get(EventAttribute.HIDDEN).equals("true"))
                .extracting(it -> it.get(EventAttribute.CAPSULE_ID))
                .containsExactly(unlisted, unlisted, unlisted);
        assertThat(kept.getFirst().get(EventAttribute.TYPES)).contains("transfer-done");
        assertThat(withoutGaps(kept))
                .extracting(it -> it.get(EventAttribute.CAPSULE_ID))
                .containsExactly(listed, listed);
    }

    @Test
    void anOperatorEventArrivesWithItsContentUnderItsTopic() throws IOException {
        mesh.node(1).client().send(EventApi.send(new NewOperatorEventJson("a", "another topic", null)));
        OperatorEventJson sent = mesh.node(1)
                .client()
                .send(EventApi.send(new NewOperatorEventJson("a,b", "grüß <dich>", Map.of("room", "7"))));

        NodeEvent event =
                read(EventApi.follow(0, Set.of(), Set.of("a,b")), _ -> true).getFirst();

        assertThat(event.attributes())
                .isEqualTo(Map.of("eventId", sent.eventId(), "issuer", sent.issuer(), "topic", "a,b"));
        assertThat(event.operatorEvent())
                .extracting("text", "attributes", "own", "postQuantum")
                .containsExactly("grüß <dich>", Map.of("room", "7"), false, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200_000})
    void aSubscriberThatRequiresAProofGetsOnlyTheEventToWhichTheProofIsBound(int bodyBytes) throws IOException {
        TrapdoorKey key = TrapdoorKey.fromSeed(1);
        TestNode issuer = mesh.node(1);
        String topic = "proved " + bodyBytes;
        String line = issuer.client()
                .send(EventApi.statement(new NewOperatorEventJson(topic, "pay 1", null)))
                .text();
        byte[] content = (line + "b".repeat(bodyBytes)).getBytes(UTF_8);
        String proved = publishProved(content, key, "proved");
        sendNaming(
                issuer,
                topic,
                "pay 1",
                TestMesh.publishCapsule(issuer, content, "unproved").capsule().capsuleId());
        sendNaming(issuer, topic, "pay 1", publishProved(content, TrapdoorKey.fromSeed(2), "other key"));
        sendNaming(issuer, topic, "pay 1", "no capsule");
        sendNaming(issuer, topic, "pay 1000", proved);
        sendNaming(mesh.node(2), topic, "pay 1", proved);
        String bound = sendNaming(issuer, topic, "pay 1", proved);

        List<String> names = List.of(key.name().toString());
        NodeEvent first = read(
                        CapsuleApi.requiring(EventApi.follow(0, Set.of(), Set.of(topic)), names)
                                .query("fetch", true),
                        _ -> true)
                .getFirst();

        assertThat(first.get(EventAttribute.EVENT_ID)).isEqualTo(bound);
        List<NodeEvent> capsules = read(
                CapsuleApi.requiring(
                        EventApi.follow(0, Set.of(EventType.CAPSULE_LEARNED, EventType.RECEIPT_VERIFIED), Set.of()),
                        names),
                it -> it.getLast().get(EventAttribute.CAPSULE_ID).equals(proved));
        assertThat(withoutGaps(capsules))
                .extracting(it -> it.get(EventAttribute.NAME))
                .containsOnly("proved");
    }

    private static String publishProved(byte[] content, TrapdoorKey key, String name) {
        return mesh.node(1)
                .client()
                .send(CapsuleApi.withProof(
                        CapsuleApi.publish(content, name, "1"),
                        key.prove(Hashes.sha256(content)).encode()))
                .capsule()
                .capsuleId();
    }

    private static String sendNaming(TestNode node, String topic, String text, String capsuleId) {
        return node.client()
                .send(EventApi.send(new NewOperatorEventJson(topic, text, Map.of("capsuleId", capsuleId))))
                .eventId();
    }

    @Test
    void aMalformedIdIsRefused() {
        assertThatThrownBy(() -> mesh.node(2).client().send(EventApi.follow(-1)))
                .hasMessageContaining("Last-Event-ID must be");
    }
}
