package org.nonos.mesh.admin;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/** Reads the body of an HTTP response, once. */
record Response(URI node, HttpResponse<InputStream> http) {

    private static final int MAX_PROBLEM_BYTES = 65_536;

    <T> Answer<T> as(Class<T> type) {
        if (type.equals(Content.class)) {
            long length = http.headers().firstValueAsLong("Content-Length").orElse(-1);
            return new Answer<>(type.cast(new Content(http.body(), length, header("Content-Disposition"))), empty());
        }
        JsonNode json = json(Integer.MAX_VALUE);
        return new Answer<>(RecordReader.read(json, type), json);
    }

    <T> Answer<Page<T>> page(Class<T> item) {
        JsonNode json = json(Integer.MAX_VALUE);
        return new Answer<>(RecordReader.page(json, item), json);
    }

    <T> Answer<EventStream<T>> events(Class<T> event) {
        return new Answer<>(new EventStream<>(node, http.body(), event), empty());
    }

    AdminException.Refused refusal() {
        int status = http.statusCode();
        String seconds = header("Retry-After");
        Duration retryAfter = seconds.matches("\\d{1,9}") ? Duration.ofSeconds(Long.parseLong(seconds)) : null;
        try {
            ProblemJson problem = RecordReader.read(json(MAX_PROBLEM_BYTES), ProblemJson.class);
            String message = problem.detail().isEmpty() ? problem.title() : problem.detail();
            return new AdminException.Refused(
                    status,
                    problem.code(),
                    message.isEmpty() ? "the node answered HTTP " + status : message,
                    retryAfter);
        } catch (AdminException.Malformed e) {
            return new AdminException.Refused(status, "", "HTTP " + status + adviceOnProxy(status), retryAfter);
        }
    }

    /** A node explains each of its refusals, so an answer without an explanation comes from a proxy. */
    private static String adviceOnProxy(int status) {
        return switch (status) {
            case 301, 302, 303, 307, 308 ->
                ": a proxy redirects this address; use the address to which it leads, which often begins with https";
            case 413 ->
                ": a proxy refuses an upload of this size; raise its limit, which nginx calls client_max_body_size";
            case 408, 499, 504 -> ": a proxy has stopped waiting; raise its timeouts";
            case 502 -> ": a proxy got no answer from the node; check that the node runs, and read the proxy's log";
            default -> "";
        };
    }

    private JsonNode json(int maxBytes) {
        try (InputStream body = http.body()) {
            JsonNode json = JsonMapper.shared().readTree(body.readNBytes(maxBytes));
            return json.isMissingNode() ? empty() : json;
        } catch (JacksonException e) {
            throw new AdminException.Malformed(node, e);
        } catch (IOException e) {
            throw new AdminException.Unreachable(node, e);
        }
    }

    private String header(String name) {
        return http.headers().firstValue(name).orElse("");
    }

    private static JsonNode empty() {
        return JsonNodeFactory.instance.objectNode();
    }
}
