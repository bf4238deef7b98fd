package org.nonos.mesh.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.kit.local.LocalService;
import org.nonos.mesh.local.state.CapsuleRequest;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.local.state.CapsulesRequest;
import org.nonos.mesh.local.state.CapsulesResponse;
import org.nonos.mesh.local.state.PublishPart;
import org.nonos.mesh.local.state.PublishedCapsule;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Requests as people type them and editors, shells and scripts write them. */
class TypedRequestsTest {

    private static final String ID = "ab".repeat(32);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    static Path temp;

    private static TestGateway gateway;
    private static String token;

    /** Publishes whatever comes under the name that it was given. */
    private static final class NamingState extends StateGrpc.StateImplBase {

        @Override
        public void capsule(CapsuleRequest request, StreamObserver<CapsuleView> response) {
            response.onNext(CapsuleView.newBuilder()
                    .setCapsuleId(request.getCapsuleId())
                    .build());
            response.onCompleted();
        }

        @Override
        public void capsules(CapsulesRequest request, StreamObserver<CapsulesResponse> response) {
            CapsuleView capsule = CapsuleView.newBuilder()
                    .setCapsuleId(ByteString.fromHex(ID))
                    .build();
            response.onNext(CapsulesResponse.newBuilder()
                    .addAllCapsules(Collections.nCopies(request.getLimit(), capsule))
                    .setNextCursor(ID)
                    .setTotal(345)
                    .build());
            response.onCompleted();
        }

        @Override
        public StreamObserver<PublishPart> publishCapsule(StreamObserver<PublishedCapsule> response) {
            List<String> names = new ArrayList<>();
            return new StreamObserver<>() {
                @Override
                public void onNext(PublishPart part) {
                    names.add(part.getHeader().getName());
                }

                @Override
                public void onError(Throwable error) {}

                @Override
                public void onCompleted() {
                    response.onNext(PublishedCapsule.newBuilder()
                            .setCapsule(CapsuleView.newBuilder().setName(names.getFirst()))
                            .build());
                    response.onCompleted();
                }
            };
        }
    }

    @BeforeAll
    static void start() throws Exception {
        gateway = new TestGateway(temp, Map.of(), new LocalService(Layer.STATE, new NamingState()));
        token = Files.readString(temp.resolve("gateway/admin-token")).strip();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    private static HttpResponse<String> send(String method, String path, String type, byte[] body) throws Exception {
        return gateway.call(method, path, type, body);
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return send("GET", path, "application/json", new byte[0]);
    }

    private static HttpResponse<String> post(String path, String body) throws Exception {
        return send("POST", path, "application/json", body.getBytes(StandardCharsets.UTF_8));
    }

    private static String refused(HttpResponse<String> answer, String code) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(400);
        JsonNode problem = JSON.readTree(answer.body());
        assertThat(problem.path("code").asString("")).isEqualTo(code);
        return problem.path("detail").asString("");
    }

    @ParameterizedTest
    @CsvSource({
        "capsules?Limit=5, did you mean limit?",
        "capsules?limt=5, did you mean limit?",
        "peers?page=2, 'it has limit, cursor'",
        "status?verbose=true, it has none"
    })
    void anUnknownParameterIsRefusedByName(String path, String remedy) throws Exception {
        assertThat(refused(get(path), "unknown-parameter"))
                .contains(path.substring(path.indexOf('?') + 1, path.indexOf('=')), remedy);
    }

    @Test
    void aVeryLongTextInThePlaceOfANumberIsRefused() throws Exception {
        byte[] body = ("{\"leaseSeconds\": \"" + "x".repeat(3_000) + "\"}").getBytes(StandardCharsets.UTF_8);

        assertThat(refused(send("PUT", "runtime/capsules/" + ID, "application/json", body), "bad-request"))
                .contains("too long for a number");
    }

    @Test
    void whatWouldBePassedOverIsRefused() throws Exception {
        assertThat(refused(get("capsules?limit=5&limit=6"), "bad-request")).contains("limit", "more than once");
        assertThat(refused(get("capsules/" + ID + "/content?partial"), "bad-request"))
                .contains("partial=");
        assertThat(refused(post("capsules/" + ID + "/fetch", "{\"legs\": 2}"), "bad-request"))
                .contains("?legs=");
        assertThat(refused(get("capsules?limit=many"), "bad-request")).contains("limit must be a whole number");
    }

    /** What the command line, the web page and the benchmarks of the releases before this one ask. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET capsules?limit=200",
                "GET receipts?limit=200",
                "GET peers?limit=200",
                "GET trust?limit=200",
                "GET circuits?limit=200",
                "POST invitations {}",
                "POST capsules/" + "00000000000000000000000000000000000000000000000000000000000000ff"
                        + "/fetch?legs=2&profile=fast {}"
            })
    void whatOlderProgramsAskIsTaken(String request) throws Exception {
        String[] parts = request.split(" ");
        HttpResponse<String> answer = parts[0].equals("GET") ? get(parts[1]) : post(parts[1], parts[2]);
        assertThat(answer.statusCode()).as(answer.body()).isNotEqualTo(400);
    }

    @Test
    void everyParameterOfTheReferenceIsTaken() throws Exception {
        HttpRequest description = HttpRequest.newBuilder(URI.create(gateway.adminUrl() + "/v3/api-docs"))
                .header("Authorization", "Bearer " + token)
                .build();
        JsonNode paths = JSON.readTree(HTTP.send(description, HttpResponse.BodyHandlers.ofString())
                        .body())
                .path("paths");
        int seen = 0;
        for (String template : paths.propertyNames()) {
            for (String method : List.of("get", "post")) {
                String query = paths.path(template)
                        .path(method)
                        .path("parameters")
                        .valueStream()
                        .filter(parameter -> parameter.path("in").asString().equals("query"))
                        .map(parameter -> parameter.path("name").asString() + "=")
                        .collect(Collectors.joining("&"));
                if (query.isEmpty()) {
                    continue;
                }
                String path = template.substring("/api/v1/".length()).replaceAll("\\{[^}]+}", ID) + "?" + query;
                assertThat(send(method.toUpperCase(Locale.ROOT), path, "application/octet-stream", new byte[0])
                                .body())
                        .as(path)
                        .doesNotContain("unknown-parameter")
                        .doesNotContain("no-such-path");
                seen++;
            }
        }
        assertThat(seen).isGreaterThan(5);
    }

    /** As {@code curl '…?name=Käse'} does, which sends what was typed. */
    @ParameterizedTest
    @CsvSource({"Käse, Käse", "100%, 100%", "a|b{c}, a|b{c}", "K%C3%A4se+2, Käse 2"})
    void aNameArrivesAsItWasTyped(String typed, String name) throws Exception {
        String answer = raw("capsules?name=" + typed + "&version=1", StandardCharsets.UTF_8);
        assertThat(answer).startsWith("HTTP/1.1 201").contains("\"name\":\"" + name + "\"");
    }

    @Test
    void aNameInAnotherEncodingIsRefused() throws Exception {
        assertThat(raw("capsules?name=Käse&version=1", StandardCharsets.ISO_8859_1))
                .startsWith("HTTP/1.1 400")
                .contains("name is not UTF-8");
    }

    private static String raw(String path, Charset terminal) throws IOException {
        URI uri = URI.create(gateway.adminUrl());
        try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
            socket.setSoTimeout(10_000);
            String request = "POST /api/v1/" + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n"
                    + "Authorization: Bearer " + token
                    + "\r\nContent-Type: application/octet-stream\r\nContent-Length: 1\r\n\r\nx";
            socket.getOutputStream().write(request.getBytes(terminal));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aBodyIsReadInTheEncodingThatItsMarkNames(String encoding) throws Exception {
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        saved.write("\uFEFF{\"targetPort\": 8080, \"reducedAnonymity\": true}\r\n".getBytes(Charset.forName(encoding)));
        HttpResponse<String> answer = send("POST", "services", "application/json", saved.toByteArray());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        send("DELETE", "services/" + JSON.readTree(answer.body()).path("id").asString(""), "text/plain", new byte[0]);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "{\"capsuleId\": \"00\", \"kind\": \"executed\",}; line 1, column 40; Unexpected character ('}'",
                "{\"capsuleId\": \"00\"~ \"kind\": \"executed\"}; line 2, column 2; expecting comma",
                "{'kind': 'executed'}; line 1, column 2; double-quote",
                "{\"kind\": executed}; line 1, column; Unrecognized token 'exec...'",
                "{\"kind\": \"executed\"; line 1, column; end-of-input",
                "{\"kind\": \"a\", \"kind\": \"b\"}; line 1, column; Duplicate",
                "{\"kind\": \"C:\\dir\"}; line 1, column; escape",
            })
    void brokenJsonIsToldWithItsPlace(String body, String place, String what) throws Exception {
        assertThat(refused(post("receipts", body.replace('~', '\n')), "bad-request"))
                .contains(place, what)
                .doesNotContain("`", "Source");
    }

    @Test
    void anIdIsTheSameHoweverItWasPasted() throws Exception {
        for (String typed : List.of(ID.toUpperCase(java.util.Locale.ROOT), "%20" + ID + "%0A", "%22" + ID + "%22")) {
            HttpResponse<String> answer = get("capsules/" + typed);
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            assertThat(JSON.readTree(answer.body()).path("capsuleId").asString(""))
                    .isEqualTo(ID);
        }
        String id = JSON.readTree(post("services", "{\"targetPort\": 8080, \"reducedAnonymity\": true}")
                        .body())
                .path("id")
                .asString("");
        String pasted = "services/" + id.toUpperCase(java.util.Locale.ROOT) + "%20";
        assertThat(send("DELETE", pasted, "text/plain", new byte[0]).statusCode())
                .isEqualTo(204);
    }

    @Test
    void aPageCountsWhatIsOnTheOthers() throws Exception {
        JsonNode page = JSON.readTree(get("capsules?limit=1").body());
        assertThat(page.path("total").asInt(0)).isEqualTo(345);
        assertThat(page.path("nextCursor").asString("")).isEqualTo(ID);
    }
}
