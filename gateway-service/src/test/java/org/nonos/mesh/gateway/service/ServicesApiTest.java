package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A service that was meant for some is never open to everyone by a slip. */
@Tag("slow")
class ServicesApiTest {

    private static final String KEY = "ab".repeat(32);
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path temp;

    private static TestGateway gateway;
    private static String token;

    @BeforeAll
    static void start() throws Exception {
        gateway = new TestGateway(temp, Map.of());
        token = Files.readString(temp.resolve("gateway/admin-token")).strip();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> send(String method, String path, String body) throws Exception {
        return gateway.call(method, path, body);
    }

    private static String restricted() throws Exception {
        HttpResponse<String> added = send(
                "POST",
                "services",
                "{\"targetPort\": 8080, \"reducedAnonymity\": true, \"clients\": [\"%s\"]}".formatted(KEY));
        assertThat(added.statusCode()).as(added.body()).isEqualTo(201);
        return JSON.readTree(added.body()).path("id").asString("");
    }

    private static JsonNode service(String id) throws Exception {
        return JSON.readTree(send("GET", "services", "").body())
                .path("items")
                .valueStream()
                .filter(service -> service.path("id").asString("").equals(id))
                .findFirst()
                .orElseThrow();
    }

    private static int services() throws Exception {
        return JSON.readTree(send("GET", "services", "").body()).path("items").size();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Clients", "client", "clientKeys", "clients "})
    void aSlipInTheNameOfClientsIsRefusedWithTheRightName(String name) throws Exception {
        String id = restricted();
        int before = services();
        HttpResponse<String> put =
                send("PUT", "services/" + id + "/clients", "{\"%s\": [\"%s\"]}".formatted(name, "cd".repeat(32)));
        HttpResponse<String> post =
                send("POST", "services", "{\"targetPort\": 8080, \"%s\": [\"%s\"]}".formatted(name, KEY));

        assertThat(put.statusCode()).as(put.body()).isEqualTo(400);
        assertThat(put.body()).contains("unknown-field", name, "did you mean clients?");
        assertThat(post.statusCode()).as(post.body()).isEqualTo(400);
        assertThat(post.body()).contains("unknown-field", name, "did you mean clients?");
        assertThat(service(id).path("clients").path(0).asString("")).isEqualTo(KEY);
        assertThat(services()).isEqualTo(before);
        send("DELETE", "services/" + id, "");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"clients\": null}",
                "{\"clients\": \"\"}",
                "{\"clients\": [null]}",
                "{\"clients\": [\"\"]}",
                "null",
                ""
            })
    void aServiceStaysRestrictedWhenNoClientIsNamed(String body) throws Exception {
        String id = restricted();
        HttpResponse<String> put = send("PUT", "services/" + id + "/clients", body);
        assertThat(put.statusCode()).as(put.body()).isEqualTo(400);
        assertThat(put.body()).contains("client");
        assertThat(service(id).path("clients").size()).isEqualTo(1);
        send("DELETE", "services/" + id, "");
    }

    @Test
    void anEmptyListOpensAService() throws Exception {
        String id = restricted();
        HttpResponse<String> put = send("PUT", "services/" + id + "/clients", "{\"clients\": []}");
        assertThat(put.statusCode()).as(put.body()).isEqualTo(200);
        assertThat(service(id).path("clients")).isEmpty();
        send("DELETE", "services/" + id, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[null]", "[\"\"]", "[\"short\"]"})
    void aClientThatIsNoKeyIsRefusedAsSuch(String clients) throws Exception {
        HttpResponse<String> post = send("POST", "services", "{\"targetPort\": 8080, \"clients\": " + clients + "}");
        assertThat(post.statusCode()).as(post.body()).isEqualTo(400);
        assertThat(post.body()).contains("bad-client-key");
    }

    /** As programs change one field of what they read, and as a list that was saved is made again. */
    @Test
    void whatTheNodeAnsweredCanBeSentBack() throws Exception {
        String id = restricted();
        String answered = service(id).toString();
        HttpResponse<String> put = send("PUT", "services/" + id + "/clients", answered);
        assertThat(put.statusCode()).as(put.body()).isEqualTo(200);
        HttpResponse<String> post =
                send("POST", "services", answered.replaceFirst("\\{", "{\"reducedAnonymity\": true,"));
        assertThat(post.statusCode()).as(post.body()).isEqualTo(201);
        JsonNode again = JSON.readTree(post.body());
        assertThat(again.path("clients").path(0).asString("")).isEqualTo(KEY);
        send("DELETE", "services/" + id, "");
        send("DELETE", "services/" + again.path("id").asString(""), "");
    }
}
