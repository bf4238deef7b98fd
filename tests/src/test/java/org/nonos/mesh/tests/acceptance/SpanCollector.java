package org.nonos.mesh.tests.acceptance;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Accepts spans in Zipkin's JSON format on loopback. */
final class SpanCollector implements AutoCloseable {

    final List<JsonNode> spans = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    SpanCollector() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/api/v2/spans", exchange -> {
            try (exchange) {
                InputStream body = exchange.getRequestBody();
                boolean zipped = exchange.getRequestHeaders().containsKey("Content-Encoding");
                JsonMapper.shared()
                        .readTree(zipped ? new GZIPInputStream(body) : body)
                        .forEach(spans::add);
                exchange.sendResponseHeaders(202, -1);
            }
        });
        server.start();
    }

    String setting() {
        return "--mesh.tracing.endpoint=http://127.0.0.1:" + server.getAddress().getPort() + "/api/v2/spans";
    }

    /** Waits for a server's span. Zipkin writes names in lower case. */
    JsonNode served(String traceId, String name) {
        return first(
                name,
                span -> span.path("traceId").asString().equals(traceId)
                        && span.path("kind").asString().equals("SERVER")
                        && span.path("name").asString().equalsIgnoreCase(name));
    }

    JsonNode parent(JsonNode child) {
        return first("the parent of " + child, span -> span.path("id").equals(child.path("parentId")));
    }

    private JsonNode first(String description, Predicate<JsonNode> wanted) {
        return await(description)
                .atMost(Duration.ofMinutes(1))
                .until(() -> spans.stream().filter(wanted).findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
