package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.local.gossip.GossipGrpc;
import org.nonos.mesh.local.gossip.GossipItem;
import org.nonos.mesh.local.gossip.PublishResponse;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.layer.Layer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The admin API's operator events, beside a gossip layer that the test speaks for. */
class OperatorEventsApiTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<OperatorEvent> SPREAD = new CopyOnWriteArrayList<>();

    @TempDir
    static Path temp;

    private static TestGateway gateway;

    private static final class Gossip extends GossipGrpc.GossipImplBase {
        @Override
        public void publish(GossipItem item, StreamObserver<PublishResponse> answer) {
            OperatorEvent event = OperatorEvent.decode(item.getPayload().toByteArray())
                    .asOptional()
                    .orElseThrow();
            SPREAD.add(event);
            answer.onNext(PublishResponse.newBuilder()
                    .setRefused(event.type().equals("unwanted") ? "busy" : "")
                    .build());
            answer.onCompleted();
        }
    }

    @BeforeAll
    static void start() {
        gateway = new TestGateway(temp, Map.of(), new LocalService(Layer.GOSSIP, new Gossip()));
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static JsonNode send(String body, int status) throws Exception {
        HttpResponse<String> answer = gateway.call("POST", "operator-events", body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return JSON.readTree(answer.body());
    }

    private static JsonNode list(String query) throws Exception {
        return JSON.readTree(gateway.call("GET", "operator-events" + query, "").body());
    }

    @Test
    void whatIsSentIsSignedGossipedAndListedInPages() throws Exception {
        String longest = "ä".repeat(128);
        JsonNode sent = send("{\"text\":\"" + longest + "\",\"attributes\":{\"until\":\"noon\"}}", 201);
        JsonNode later = send("{\"text\":\"later\"}", 201);

        TestGateway.await(
                "gossiped",
                () -> SPREAD.stream()
                        .anyMatch(it -> it.issuer().equals(gateway.id)
                                && it.attributes().equals(Map.of("text", longest, "until", "noon"))));
        JsonNode first = list("?limit=1");
        assertThat(first.at("/items/0/eventId")).isEqualTo(later.path("eventId"));
        JsonNode second = list("?limit=1&cursor=" + first.path("nextCursor").asString());
        assertThat(second.at("/items/0/eventId").asString())
                .hasSize(64)
                .isEqualTo(sent.path("eventId").asString());
        assertThat(second.at("/items/0/own").asBoolean()).isTrue();
        assertThat(list("?cursor=x").path("code").asString()).isEqualTo("bad-cursor");
    }

    @Test
    void anEventThatGossipDoesNotTakeIsKeptForTheLinks() throws Exception {
        send("{\"type\":\"unwanted\",\"text\":\"a\"}", 201);

        assertThat(list("").toString()).contains("unwanted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"type=notice", "type=", "topic=", "topic=a%0Ab", "types=link-up"})
    void aFilterThatCanMatchNothingIsRefused(String query) throws Exception {
        assertThat(gateway.call("GET", "events?" + query, "").statusCode()).isEqualTo(400);
    }

    static Stream<String> unfit() {
        String sixteen = IntStream.range(0, 16).mapToObj(i -> "'" + i + "':''").collect(Collectors.joining(","));
        return Stream.of(
                "{}",
                "{'text':' '}",
                "{'text':'a\\nb'}",
                "{'text':'\\ud800'}",
                "{'text':'" + "ä".repeat(128) + "a'}",
                "{'text':'a','type':''}",
                "{'text':'a','type':'" + "a".repeat(65) + "'}",
                "{'text':'a','attributes':{'':'b'}}",
                "{'text':'a','attributes':{'b':null}}",
                "{'text':'a','attributes':{'text':'b'}}",
                "{'text':'a','attributes':{" + sixteen + "}}");
    }

    @ParameterizedTest
    @MethodSource("unfit")
    void whatNoEventCanCarryIsRefusedAndNotKept(String body) throws Exception {
        JsonNode before = list("");
        assertThat(send(body.replace('\'', '"'), 400).path("code").asString()).isEqualTo("bad-event");
        assertThat(list("")).isEqualTo(before);
    }
}
