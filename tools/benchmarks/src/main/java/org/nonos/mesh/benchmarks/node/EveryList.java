package org.nonos.mesh.benchmarks.node;

import java.io.IOException;
import java.io.InputStream;
import java.net.URLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.protocol.identity.NodeId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls each GET endpoint of a node's OpenAPI document that returns JSON and that needs no parameter but a node or a capsule. */
final class EveryList {
    private static final String PREFIX = "/api/v1/";

    /** This is enough for all known nodes, and a small part of the capsules. */
    private static final int MAX_PAGES = 100;

    private final NodeClient client;
    private final List<String> failures = new ArrayList<>();
    private int endpoints;
    private long slowestMillis;
    private String slowest = "";

    private EveryList(NodeClient client) {
        this.client = client;
    }

    /** Returns a summary that names the slowest endpoint, and each that has failed. */
    static String read(NodeClient client, Path dataFolder, NodeId node) throws IOException {
        EveryList reader = new EveryList(client);
        String capsule = client.get("capsules?limit=1")
                .path("items")
                .path(0)
                .path("capsuleId")
                .asString();
        for (Map.Entry<String, JsonNode> path :
                openApi(client, dataFolder).path("paths").properties()) {
            JsonNode get = path.getValue().path("get");
            String filled = path.getKey()
                    .replace("/capsules/{id}", "/capsules/" + capsule)
                    .replaceFirst(
                            "(?<=/peers/|/trust/)\\{(id|node)}",
                            node.onionAddress().text());
            if (filled.startsWith(PREFIX)
                    && !filled.contains("{")
                    && get.path("responses").path("200").path("content").has("application/json")
                    && get.path("parameters").valueStream().noneMatch(EveryList::isRequiredInQuery)) {
                reader.readPages(filled.substring(PREFIX.length()), path.getKey());
            }
        }
        return reader.endpoints + " endpoints; the slowest is " + reader.slowest + " with " + reader.slowestMillis
                + " ms; refused or failed: "
                + (reader.failures.isEmpty() ? "none" : String.join("; ", reader.failures));
    }

    private static JsonNode openApi(NodeClient client, Path dataFolder) throws IOException {
        URLConnection request = client.url().resolve("/v3/api-docs").toURL().openConnection();
        request.setRequestProperty(
                "Authorization",
                "Bearer "
                        + Files.readString(dataFolder.resolve("gateway/admin-token"))
                                .strip());
        try (InputStream document = request.getInputStream()) {
            return JsonMapper.shared().readTree(document);
        }
    }

    private static boolean isRequiredInQuery(JsonNode parameter) {
        return parameter.path("required").asBoolean(false)
                && parameter.path("in").asString().equals("query");
    }

    private void readPages(String path, String name) {
        endpoints++;
        String query = "";
        for (int page = 0; page < MAX_PAGES; page++) {
            long begun = System.nanoTime();
            String cursor;
            try {
                cursor = client.get(path + query).path("nextCursor").asString("");
            } catch (CtlFailure e) {
                failures.add(name + " (" + e.getMessage() + ")");
                return;
            }
            long millis = (System.nanoTime() - begun) / 1_000_000;
            if (millis > slowestMillis) {
                slowestMillis = millis;
                slowest = name;
            }
            if (cursor.isEmpty()) {
                return;
            }
            query = "?limit=200&cursor=" + URLEncoder.encode(cursor, StandardCharsets.UTF_8);
        }
    }
}
