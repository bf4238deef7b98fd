package org.nonos.mesh.admin;

import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * An immutable request, with the type of its answer. The {@code …Api} classes make one for every endpoint; for an endpoint that
 * they lack, make one here with {@code JsonNode.class} as the type.
 */
public final class Call<T> {

    /** For calls that move bytes, or fetch and run a capsule. */
    public static final Duration LONG_TIMEOUT = Duration.ofMinutes(30);

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(20);

    /** Longer than a node takes before it gives up itself. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(75);

    private final Route route;
    private final String target;
    private final HttpRequest.Builder request;
    private final Function<Response, Answer<T>> reader;
    private final boolean repeatable;

    private Call(
            Route route,
            String target,
            HttpRequest.Builder request,
            Function<Response, Answer<T>> reader,
            boolean repeatable) {
        this.route = route;
        this.target = target;
        this.request = request;
        this.reader = reader;
        this.repeatable = repeatable;
    }

    /**
     * A GET request.
     *
     * @param path below {@code /api/v1/}
     * @param variables are escaped, and replace the path's {@code {names}} in order
     */
    public static <T> Call<T> get(Class<T> answer, String path, String... variables) {
        return of("GET", List.of(answer), response -> response.as(answer), path, variables);
    }

    /** A GET request for a page; see {@link #get}. */
    public static <T> Call<Page<T>> page(Class<T> item, String path) {
        return of("GET", List.of(Page.class, item), response -> response.page(item), path);
    }

    /** A GET request for server-sent events; see {@link #get}. */
    public static <T> Call<EventStream<T>> events(Class<T> event, String path) {
        Call<EventStream<T>> call =
                of("GET", List.of(EventStream.class, event), response -> response.events(event), path);
        return call.header("Accept", "text/event-stream");
    }

    /** A POST request; see {@link #get}. */
    public static <T> Call<T> post(Class<T> answer, String path, String... variables) {
        return of("POST", List.of(answer), response -> response.as(answer), path, variables);
    }

    /** A PUT request; see {@link #get}. */
    public static <T> Call<T> put(Class<T> answer, String path, String... variables) {
        return of("PUT", List.of(answer), response -> response.as(answer), path, variables);
    }

    /** A DELETE request; see {@link #get}. */
    public static Call<NoContent> delete(String path, String... variables) {
        return of("DELETE", List.of(NoContent.class), response -> response.as(NoContent.class), path, variables);
    }

    private static <T> Call<T> of(
            String method,
            List<Class<?>> answers,
            Function<Response, Answer<T>> reader,
            String path,
            String... variables) {
        String target = path;
        for (String variable : variables) {
            target = target.replaceFirst("\\{\\w+}", encode(variable).replace("+", "%20"));
        }
        boolean reads = method.equals("GET");
        Duration timeout = reads ? READ_TIMEOUT : CHANGE_TIMEOUT;
        HttpRequest.Builder request = HttpRequest.newBuilder()
                .timeout(answers.contains(Content.class) ? LONG_TIMEOUT : timeout)
                .header("Accept", "application/json, application/problem+json");
        return new Call<>(
                new Route(method, path, NoContent.class, answers),
                target,
                reads ? request : request.method(method, BodyPublishers.noBody()),
                reader,
                reads);
    }

    /** Adds a query parameter, unless the value is null. */
    public Call<T> query(String name, @Nullable Object value) {
        if (value == null) {
            return this;
        }
        String longer = target + (target.contains("?") ? "&" : "?") + name + "=" + encode(value.toString());
        return new Call<>(route, longer, request, reader, repeatable);
    }

    /** Adds a query parameter, unless it has its default value: an older node refuses parameters that it does not know. */
    public <V> Call<T> query(String name, V value, V byDefault) {
        return value.equals(byDefault) ? this : query(name, value);
    }

    /** Sets a header. */
    public Call<T> header(String name, String value) {
        return new Call<>(route, target, request.copy().setHeader(name, value), reader, repeatable);
    }

    /** Sends a record as JSON, without its null fields. */
    public Call<T> json(Record body) {
        ObjectNode fields = JsonMapper.shared().valueToTree(body);
        return body(
                body.getClass(),
                "application/json",
                BodyPublishers.ofString(fields.removeNulls().toString()));
    }

    /** Sends JSON text as it is. */
    public Call<T> json(String body) {
        return body(String.class, "application/json", BodyPublishers.ofString(body));
    }

    /** Sends bytes. */
    public Call<T> bytes(byte[] body) {
        return bytes(BodyPublishers.ofByteArray(body));
    }

    /** Streams bytes. */
    public Call<T> bytes(BodyPublisher body) {
        return body(Content.class, "application/octet-stream", body).timeout(LONG_TIMEOUT);
    }

    private Call<T> body(Class<?> type, String mediaType, BodyPublisher body) {
        return new Call<>(
                new Route(route.method(), route.path(), type, route.answers()),
                target,
                request.copy().method(route.method(), body).setHeader("Content-Type", mediaType),
                reader,
                repeatable);
    }

    /** Sets how long to wait for the answer to begin. */
    public Call<T> timeout(Duration timeout) {
        return new Call<>(route, target, request.copy().timeout(timeout), reader, repeatable);
    }

    /** Marks the call as one that {@link #isRepeatable}. */
    public Call<T> repeatable() {
        return new Call<>(route, target, request, reader, true);
    }

    /** Whether it is harmless to send the call again after {@link ErrorCodes#LAYER_BUSY}. */
    public boolean isRepeatable() {
        return repeatable;
    }

    /** The endpoint that is called. */
    public Route route() {
        return route;
    }

    /** Path and query below {@code /api/v1/}, escaped. */
    public String target() {
        return target;
    }

    HttpRequest.Builder request(URI node) {
        return request.copy().uri(URI.create(node + "api/v1/" + target));
    }

    Answer<T> read(Response response) {
        return reader.apply(response);
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    /** Makes a creating call repeatable. The node carries it out once for this key, and gives each retry the first answer. */
    public Call<T> idempotencyKey(String key) {
        return header("Idempotency-Key", key).repeatable();
    }
}
