package org.nonos.mesh.gateway.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.gateway.event.EventMesh.numbers;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.event.EventMesh.Node;
import org.nonos.mesh.protocol.topology.EstablishedNodes;

/** Each node has room for about 24 batches of one event. */
class EventRetentionTest {
    private final EventMesh mesh = new EventMesh();
    private final Node hub;

    EventRetentionTest() {
        mesh.limits = new EventLimits(EventMesh.WEEK_MILLIS, 1 << 20, 128 << 10);
        hub = mesh.add(1);
    }

    private Node linked(int number) {
        Node node = mesh.add(number);
        mesh.link(node, hub);
        return node;
    }

    @Test
    void aBusyTopicEvictsOnlyItsOwnEventsAndOnlyItsReadersGetAGap() {
        Node issuer = linked(2);
        issuer.send("notice", "rare");

        numbers(0, 100).forEach(text -> assertThat(issuer.send("busy", text)).isZero());

        for (Node node : List.of(issuer, hub)) {
            node.restart();
            assertThat(node.texts("notice")).containsExactly("rare");
            assertThat(node.texts("busy"))
                    .startsWith("gap")
                    .endsWith("98", "99")
                    .hasSizeBetween(20, 25);
        }
    }

    @Test
    void theIssuerWithTheMostLosesFirstHoweverManyTopicsItUses() {
        linked(2).send("notice", List.of("quiet"));
        Node busy = linked(3);

        numbers(0, 100).forEach(topic -> busy.send(topic, topic));

        assertThat(hub.texts()).contains("quiet", "99").hasSizeLessThan(26);
    }

    @Test
    void noNumberOfStrangersDisplacesThisNodesEventsOrThoseOfAnEstablishedIssuer() {
        Node established = linked(2);
        hub.tell(new EventInput.Established(new EstablishedNodes(List.of(established.id))));
        numbers(0, 8).forEach(text -> hub.send("own", text));
        numbers(0, 8).forEach(text -> established.send("established", text));

        for (int number = 10; number < 40; number++) {
            Node stranger = linked(number);
            stranger.send("flood", String.valueOf(number));
            mesh.unlink(stranger, hub);
        }

        assertThat(hub.texts("own")).isEqualTo(numbers(0, 8));
        assertThat(hub.texts("established")).isEqualTo(numbers(0, 8));
        assertThat(hub.texts("flood")).startsWith("gap").endsWith("39");
    }

    @Test
    void aListingCoversItsLimitFromInsideABatch() {
        hub.send("notice", numbers(0, 5));
        hub.send("notice", numbers(5, 10));
        long lastId = hub.journal.lastId();
        List<BatchTable.Listing> listings = new ArrayList<>();

        hub.tell(new EventInput.ListNewest(lastId - 2, 2, listings::add));
        hub.tell(new EventInput.ListNewest(lastId - 2, 3, listings::add));

        assertThat(listings)
                .containsExactly(
                        new BatchTable.Listing(List.of(lastId), 10),
                        new BatchTable.Listing(List.of(lastId, lastId - 5), 10));
    }
}
