package org.nonos.mesh.tests.observability;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.nonos.mesh.tests.acceptance.TestMesh;
import org.nonos.mesh.tests.observability.Observability.Query;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Queries a Prometheus on a loopback port through its HTTP API. */
public final class PrometheusApi implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final URI base;
    private final HttpClient http = HttpClient.newHttpClient();

    public PrometheusApi(int port) {
        this.base = URI.create("http://127.0.0.1:" + port);
    }

    public boolean isReady() {
        try {
            return get("/-/ready").statusCode() == 200;
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    /** Returns how many series a query has now. Throws {@link IllegalStateException} if Prometheus refuses the query. */
    public int series(String expression) {
        return data("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8))
                .path("result")
                .size();
    }

    public List<Query> withoutData(List<Query> queries) {
        return queries.stream().filter(query -> series(query.expression()) == 0).toList();
    }

    /** Describes the last scrape of each target, for the message of a failed test. */
    public String targets() {
        StringBuilder text = new StringBuilder();
        for (JsonNode target : data("/api/v1/targets").path("activeTargets")) {
            text.append(target.path("scrapeUrl").asString(""))
                    .append(' ')
                    .append(target.path("health").asString(""))
                    .append(' ')
                    .append(target.path("lastError").asString(""))
                    .append('\n');
        }
        return text.toString();
    }

    private JsonNode data(String path) {
        JsonNode answer = JSON.readTree(get(path).body());
        if (!"success".equals(answer.path("status").asString(""))) {
            throw new IllegalStateException(answer.path("error").asString("") + " for " + path);
        }
        return answer.path("data");
    }

    private HttpResponse<String> get(String path) {
        try {
            return http.send(
                    HttpRequest.newBuilder(base.resolve(path))
                            .timeout(TestMesh.LIMIT)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
