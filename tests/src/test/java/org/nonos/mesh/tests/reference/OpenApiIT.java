package org.nonos.mesh.tests.reference;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.tests.acceptance.TestMesh;
import org.nonos.mesh.tests.acceptance.TestNode;
import org.springframework.util.StringUtils;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Generates docs/reference/openapi.yaml from a node's description, and checks that the description is complete and true. */
class OpenApiIT {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String ID = "ab".repeat(32);

    private static TestMesh mesh;
    private static TestNode node;
    private static JsonNode api;

    @BeforeAll
    static void start() throws Exception {
        mesh = TestMesh.of(1).start();
        node = mesh.node(1);
        api = JSON.readTree(HTTP.send(request("/v3/api-docs").build(), BodyHandlers.ofString())
                .body());
    }

    @AfterAll
    static void stop() throws IOException {
        mesh.close();
    }

    @Test
    void theFileHasWhatTheNodeServes() throws IOException {
        ObjectNode file = (ObjectNode) api.deepCopy();
        file.putArray("servers").addObject().put("url", "http://127.0.0.1:8640");
        // Springdoc returns these in no fixed order.
        file.set("paths", sorted(file.path("paths")));
        file.withObject("components").set("schemas", sorted(file.at("/components/schemas")));
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setSplitLines(false);

        ReferencePage page = ReferencePage.named("openapi.yaml");
        page.replaceAfter(
                "# tests/update-reference generates the rest from the code.",
                new Yaml(options)
                        .dump(JSON.treeToValue(file, Map.class))
                        .lines()
                        .toList());
        page.checkOrWrite();
    }

    private static JsonNode sorted(JsonNode object) {
        return JSON.valueToTree(JSON.treeToValue(object, TreeMap.class));
    }

    @Test
    void everyOperationParameterSchemaAndFieldHasADescription() {
        Map<String, JsonNode> texts = new TreeMap<>();
        for (JsonNode operation : api.path("paths").findParents("operationId")) {
            String name = operation.path("operationId").asString();
            texts.put(name, operation.path("summary"));
            operation
                    .path("parameters")
                    .forEach(it -> texts.put(name + "?" + it.path("name").asString(), it.path("description")));
        }
        api.at("/components/schemas").forEachEntry((name, schema) -> {
            texts.put(name, schema.path("description"));
            schema.path("properties")
                    .forEachEntry((field, it) -> texts.put(name + "." + field, it.path("description")));
        });

        assertThat(texts).containsKeys("shareFiles", "shareFiles?copies", "ZoneJson", "ZoneJson.state");
        assertThat(texts.keySet())
                .filteredOn(name -> texts.get(name).asString("").isBlank())
                .as("Write a description for these in docs/reference/openapi.yaml.")
                .isEmpty();
    }

    @Test
    void theEnumerationsAreThoseOfTheJavaClient() {
        List<Method> parsers = ApiReferenceTest.objects().values().stream()
                .flatMap(record -> Stream.of(record.getMethods()))
                .filter(method -> method.getName().startsWith("known"))
                .toList();

        assertThat(parsers).isNotEmpty().allSatisfy(parser -> {
            String field = StringUtils.uncapitalize(parser.getName().substring("known".length()));
            assertEnumeration(parser.getDeclaringClass().getSimpleName(), field, parser.getReturnType());
        });
    }

    /** The enums are given by name, because some are not public. */
    @ParameterizedTest
    @CsvSource({
        "AirObjectJson, kind, protocol.air.ObjectKind",
        "CircuitJson, state, routing.CircuitDescription$State",
        "ClassJson, evidenceClass, protocol.trust.EvidenceClass",
        "DiskJson, state, gateway.service.web.health.Volume$State",
        "DownloadJson, state, apps.sharing.service.web.zone.reader.DownloadProgress$State",
        "GrantJson, kind, apps.sharing.zone.mirror.Grant$Kind",
        "LegJson, state, state.api.LegState",
        "MemberJson, grounds, gateway.member.Ground",
        "MemberJson, state, gateway.member.Presence",
        "PathJson, state, routing.CircuitDescription$State",
        "PinJson, source, gateway.identity.PinTable$Source",
        "ReceiptJson, kind, proof.ReceiptKind",
        "RevisionJson, cause, apps.releases.label.Revision$Cause",
        "RevisionJson, outcome, apps.releases.label.Revision$Outcome",
        "RolloutServerJson, state, apps.releases.report.RolloutSummary$Standing",
        "RolloutStatusJson, state, apps.releases.report.RolloutSummary$Outcome",
        "RouteJson, kind, apps.sharing.zone.remote.Route",
        "RunnableJson, kind, capsule.CapsuleKind",
        "TransferJson, failureCode, state.api.FailureCause",
        "VerificationJson, standing, gossip.SourceClass",
        "ZoneJson, reach, protocol.discovery.Reach"
    })
    void anEnumerationHasTheValuesOfTheNodesOwnEnum(String schema, String field, String source)
            throws ClassNotFoundException {
        assertEnumeration(schema, field, Class.forName("org.nonos.mesh." + source));
    }

    private static void assertEnumeration(String schema, String field, Class<?> source) {
        JsonNode described = api.at("/components/schemas/" + schema + "/properties/" + field);
        assertThat(described
                        .findPath("enum")
                        .valueStream()
                        .filter(JsonNode::isString)
                        .map(JsonNode::asString))
                .as("%s.%s", schema, field)
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(source.getEnumConstants())
                        .map(constant -> JsonEnums.text((Enum<?>) constant))
                        .filter(text -> !text.equals("unknown"))
                        .toList());
    }

    @Test
    void theSchemasRefuseAMissingFieldANullAndAnUnknownValue() {
        JsonNode schema = JSON.createObjectNode().put("$ref", "#/components/schemas/DownloadJson");

        assertThat(violations(schema, "{\"state\": \"done\", \"sentBytes\": 1, \"failure\": null}"))
                .isEmpty();
        assertThat(violations(schema, "{\"state\": \"done\"}")).hasSize(1);
        assertThat(violations(schema, "{\"state\": \"done\", \"sentBytes\": null}"))
                .hasSize(1);
        assertThat(violations(schema, "{\"state\": \"asleep\", \"sentBytes\": 1}"))
                .hasSize(1);
    }

    @Test
    void theNodesAnswersAndEventsFitTheirSchemas(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("index.html"), "hello");
        // No other node can serve the link, which the exit status says.
        node.mesh("share", folder, "--as", "notes");
        node.mesh("capsule", "publish", folder, "--as", "site.shop").done();
        node.mesh("capsule", "start", "site.shop", "--follow", "--public").done();
        call("post", "/services", "{\"targetPort\": 8080, \"reducedAnonymity\": true}");
        call("post", "/operator-events", "{\"text\": \"hello\"}");
        call("post", "/invitations", "");
        call("post", "/mirror/tickets?quotaBytes=1000000", "");
        call("post", "/publish-tokens?scope=manager", "");
        call("post", "/rollouts/{name}/begin", "");
        assertThat(firstOf("/follows", "name")).isEqualTo("site.shop");
        Map<String, String> values = new HashMap<>();
        values.put("/capsules/{id}", firstOf("/capsules", "capsuleId"));
        values.put("/receipts/{id}", firstOf("/receipts", "receiptId"));
        values.put(
                "/reads/{id}",
                call("post", "/reads", "{\"target\": \"notes\"}").path("readId").asString());

        for (Map.Entry<String, JsonNode> path : api.path("paths").properties()) {
            if (path.getValue().at("/get/responses/200/content").has("application/json")) {
                call("get", path.getKey().substring(ApiEndpoint.ROOT.length()), "", values);
            }
        }
        try (Stream<String> lines = HTTP.send(request("/api/v1/events").build(), BodyHandlers.ofLines())
                .body()) {
            assertThat(lines.filter(line -> line.startsWith("data:")).limit(3))
                    .allSatisfy(line -> assertThat(violations(
                                    api.at("/components/schemas/NodeEvent"), line.substring("data:".length())))
                            .isEmpty());
        }
    }

    private static String firstOf(String list, String field) throws Exception {
        return call("get", list, "").at("/items/0/" + field).asString();
    }

    /** A request that has only the required fields is well formed, and one that lacks any of them is refused for that. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            post | /ceremony/{id}/join        | {}
            post | /denied/remove             | {"entries": []}
            post | /fees/bills                | {"peer": "NODE"}
            put  | /log-levels/{layer}        | {"level": "info"}
            post | /operator-events/statement | {"text": "hello"}
            put  | /peer-names/{node}         | {"name": "alice"}
            post | /qr-codes                  | {"text": "hello"}
            post | /receipts                  | {"capsuleId": "ID", "kind": "seeded"}
            post | /receipts/verify           | {"encoded": "00"}
            post | /rollouts/{name}/check     | {}
            post | /rollouts/{name}/promote   | {"from": "other.none"}
            post | /rollouts/{name}/releases  | {"capsuleId": "ID"}
            post | /rollouts/{name}/undo      | {}
            put  | /runtime/capsules/{id}     | {"digest": "ID"}
            put  | /services/{id}/clients     | {"clients": []}
            post | /services                  | {"targetPort": 8081}
            post | /settings/check            | {}
            put  | /sources/{name}            | {"noTimes": false}
            post | /trust/{node}/reports      | {"reason": "slow"}
            post | /zones/find                | {"target": "none"}
            """)
    void aRequestNeedsExactlyItsRequiredFields(String method, String path, String least) throws Exception {
        ObjectNode body = (ObjectNode) JSON.readTree(least.replace("ID", ID)
                .replace("NODE", call("get", "/status", "").path("onionAddress").asString()));
        String schema =
                operation(method, path).path("requestBody").findPath("$ref").asString();
        Map<String, String> values = Map.of("/rollouts/{name}", "site.none");

        assertThat(api.at(schema.substring(1)).path("required").valueStream().map(JsonNode::asString))
                .containsExactlyInAnyOrderElementsOf(body.propertyNames());
        JsonNode answer = call(method, path, body.toString(), values);
        assertThat(answer.path("status").asInt(0)).as("%s", answer).isNotEqualTo(400);
        for (String field : body.propertyNames()) {
            JsonNode refusal = call(method, path, body.deepCopy().without(field).toString(), values);
            assertThat(refusal.path("status").asInt(0)).as("without %s", field).isEqualTo(400);
        }
    }

    private static JsonNode operation(String method, String path) {
        return api.path("paths").path(ApiEndpoint.ROOT + path.split("\\?")[0]).path(method);
    }

    private static JsonNode call(String method, String path, String body) throws Exception {
        return call(method, path, body, Map.of());
    }

    /**
     * Returns the answer or the problem, and fails unless it fits its schema.
     *
     * @param values has the value of a path's variable, by the path up to that variable
     */
    private static JsonNode call(String method, String path, String body, Map<String, String> values) throws Exception {
        String variable = path.substring(0, path.indexOf('}') + 1);
        String value = values.getOrDefault(variable, sample(variable));
        HttpRequest request = request(ApiEndpoint.ROOT + path.replaceFirst("\\{\\w+}", value))
                .header("Content-Type", "application/json")
                .method(method.toUpperCase(Locale.ROOT), BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> answer = HTTP.send(request, BodyHandlers.ofString());
        JsonNode response = answer.statusCode() >= 400
                ? api.at("/components/responses/Problem")
                : operation(method, path).path("responses").required(String.valueOf(answer.statusCode()));
        if (response.has("content")) {
            assertThat(violations(response.findPath("schema"), answer.body()))
                    .as("%s %s answers %s", method, path, answer.body())
                    .isEmpty();
        }
        return JSON.readTree(answer.body());
    }

    private static String sample(String variable) {
        return switch (variable) {
            case "/zones/{zone}", "/sources/{name}" -> "notes";
            case "/rollouts/{name}", "/follows/{name}" -> "site.shop";
            case "/log-levels/{layer}" -> "trust";
            // This is the base point of Ed25519, and so a valid id of a node.
            case "/peer-names/{node}", "/peers/{node}", "/trust/{node}" -> "58" + "66".repeat(31);
            default -> ID;
        };
    }

    private static List<?> violations(JsonNode schema, String json) {
        ObjectNode root = ((ObjectNode) schema.deepCopy()).set("components", api.path("components"));
        return new ArrayList<>(JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012)
                .getSchema(root.toString())
                .validate(json, InputFormat.JSON));
    }

    private static HttpRequest.Builder request(String path) throws IOException {
        String token = Files.readString(node.folder().resolve("gateway/admin-token"), UTF_8);
        return HttpRequest.newBuilder(node.client().url().resolve(path))
                .header("Authorization", "Bearer " + token.strip());
    }
}
