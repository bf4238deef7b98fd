package org.nonos.mesh.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.ceremony.JoinJson;
import org.nonos.mesh.admin.event.EventApi;
import org.nonos.mesh.admin.event.NodeEvent;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.node.StatusJson;
import org.nonos.mesh.admin.peer.LinkJson;
import org.nonos.mesh.admin.peer.PeerApi;

class AdminClientTest {

    private record Reply(int status, String body) {}

    private final Queue<Reply> replies = new ConcurrentLinkedQueue<>();
    private final Queue<String> requests = new ConcurrentLinkedQueue<>();
    private HttpServer server;
    private AdminClient client;

    @BeforeEach
    void start(@TempDir Path data) throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/proxy/api/v1/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
                requests.add((exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body)
                        .replace("/proxy/api/v1/", "")
                        .strip());
                boolean known =
                        "Bearer secret".equals(exchange.getRequestHeaders().getFirst("Authorization"));
                Reply reply = known ? replies.remove() : new Reply(401, "");
                exchange.getResponseHeaders().set("Retry-After", "3");
                exchange.sendResponseHeaders(reply.status(), 0);
                exchange.getResponseBody().write(reply.body().replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        Path gateway = Files.createDirectory(data.resolve("gateway"));
        Files.writeString(
                gateway.resolve("admin-url"),
                "http://127.0.0.1:" + server.getAddress().getPort() + "/proxy\n");
        Files.writeString(gateway.resolve("admin-token"), "secret\n");
        client = AdminClient.ofDataFolder(data);
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    private <T> Answer<T> exchange(Call<T> call, int status, String body) {
        replies.add(new Reply(status, body));
        return client.exchange(call);
    }

    @Test
    void fieldsThatAnOlderNodeLacksAreNullOnlyWhereDeclaredSo() {
        assertThat(exchange(NodeApi.status(), 200, "{'cycle':5000000000,'realm':null,'layers':[{}]}")
                        .value())
                .isEqualTo(new StatusJson(
                        "",
                        "",
                        "",
                        "",
                        5_000_000_000L,
                        0,
                        0,
                        0,
                        List.of(new LayerJson("", "", Map.of(), List.of())),
                        null,
                        "",
                        List.of(),
                        List.of(),
                        false));
    }

    @Test
    void fieldsOfANewerNodeStayInTheJson() {
        Answer<LinkJson> link = exchange(PeerApi.link("a"), 200, "{'state':'linked','future':[1]}");

        assertThat(link.value().state()).isEqualTo("linked");
        assertThat(link.json().get("future")).hasToString("[1]");
    }

    @Test
    void argumentsAreEscapedAndDefaultsAndNullsAreNotSent() {
        exchange(PeerApi.ban("../a b?$1"), 200, "");
        exchange(CapsuleApi.publish(new byte[] {'x'}, "ä&b", "1"), 201, "{}");
        exchange(CapsuleApi.fetch("c0", FetchOptions.DEFAULT), 202, "{}");
        exchange(PeerApi.accept("u"), 200, "{}");

        assertThat(requests)
                .containsExactly(
                        "PUT bans/..%2Fa%20b%3F%241",
                        "POST capsules?name=%C3%A4%26b&version=1 x",
                        "POST capsules/c0/fetch",
                        "POST invitations/accept {\"uri\":\"u\"}");
    }

    @Test
    void aListEndsEvenIfTheCursorRepeats() {
        replies.add(new Reply(200, "{'items':[{'name':'a'}],'nextCursor':'k'}"));
        replies.add(new Reply(200, "{'items':[{'name':'b'}],'nextCursor':'k'}"));

        assertThat(client.list(CapsuleApi.list()).map(CapsuleJson::name)).containsExactly("a", "b");
        assertThat(requests).containsExactly("GET capsules?limit=200", "GET capsules?limit=200&cursor=k");
    }

    @Test
    void eventsAreReadBetweenHeartbeats() throws IOException {
        try (EventStream<NodeEvent> events = exchange(
                        EventApi.follow(0),
                        200,
                        ":alive\n\nid:4\ndata:{'id':4,'type':'link-up','attributes':{'k':'v'}}\n\n:alive\n\n")
                .value()) {
            assertThat(events.next()).contains(new NodeEvent(4, "link-up", 0, Map.of("k", "v"), null));
            assertThat(events.next()).isEmpty();
        }
    }

    @Test
    void aRefusalCarriesItsCodeAndIsNotRetried() {
        assertThatThrownBy(() -> exchange(CapsuleApi.content("c0"), 503, "{'code':'layer-busy','detail':'Busy.'}"))
                .hasMessage("Busy.")
                .isInstanceOfSatisfying(AdminException.Refused.class, refused -> {
                    assertThat(refused.status()).isEqualTo(503);
                    assertThat(refused.code()).isEqualTo(ErrorCodes.LAYER_BUSY);
                    assertThat(refused.retryAfter()).contains(Duration.ofSeconds(3));
                });
        assertThat(requests).hasSize(1);
    }

    @Test
    void anotherProgramAndNoProgramAreToldApart() {
        assertThatThrownBy(() -> exchange(NodeApi.status(), 200, "<html>"))
                .isInstanceOf(AdminException.Malformed.class);

        server.stop(0);

        assertThatThrownBy(() -> client.send(NodeApi.status())).isInstanceOf(AdminException.Unreachable.class);
    }

    @Test
    void secretsAreNotQuoted() {
        assertThatThrownBy(() -> new AdminClient(client.url(), "secret\nmore")).hasMessageNotContaining("secret");
        assertThat(new JoinJson(true, "secret").toString()).doesNotContain("secret");
    }
}
