package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** Speaks the admin REST contract with fixed answers, and remembers what it was asked. */
final class FakeNode implements AutoCloseable {

    static final String TOKEN = "0123456789abcdef";

    /** What one call to the node held. */
    record Call(String method, String target, String contentType, byte[] body) {

        String text() {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    /** @param length what the answer says of its length; more than the body has: the connection breaks off */
    private record Answer(int status, String contentType, byte[] body, int length) {

        Answer(int status, String contentType, byte[] body) {
            this(status, contentType, body, body.length);
        }
    }

    final FakeFollow follow = new FakeFollow();

    private final HttpServer server;
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Map<String, Queue<Answer>> first = new ConcurrentHashMap<>();
    private final Map<String, UnaryOperator<byte[]>> computed = new ConcurrentHashMap<>();
    private final List<Call> calls = new CopyOnWriteArrayList<>();

    private final AtomicLong rangeBytes = new AtomicLong();
    private volatile Callable<?> beforeUpload = () -> null;

    static {
        // Otherwise every answer on a reused connection waits 40 ms for a delayed ACK.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    FakeNode() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/v1/", this::serve);
        server.createContext("/readyz", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    /** @param target method, path and query, for example {@code GET peers?limit=200} */
    FakeNode on(String target, int status, String json) {
        String type = status >= 400 ? "application/problem+json" : "application/json";
        answers.put(target, new Answer(status, type, json.getBytes(StandardCharsets.UTF_8)));
        return this;
    }

    /** Answers so once, before what {@link #on} says. */
    FakeNode once(String target, int status, String json) {
        first.computeIfAbsent(target, ignored -> new ConcurrentLinkedQueue<>()).add(problem(status, json));
        return this;
    }

    /** Dies after these bytes of an answer that is to have more. */
    FakeNode onBytesOf(String target, byte[] bytes, int length) {
        answers.put(target, new Answer(200, "application/octet-stream", bytes, length));
        return this;
    }

    /** Breaks off once after these bytes, as the gateway does when the state layer stops. */
    FakeNode onceBytesOf(String target, byte[] bytes, int length) {
        first.computeIfAbsent(target, _ -> new ConcurrentLinkedQueue<>())
                .add(new Answer(200, "application/octet-stream", bytes, length));
        return this;
    }

    FakeNode onBytes(String target, byte[] bytes) {
        answers.put(target, new Answer(200, "application/octet-stream", bytes));
        return this;
    }

    /** Makes each answer from the body of its request. */
    FakeNode onRequest(String target, UnaryOperator<byte[]> answer) {
        computed.put(target, answer);
        return this;
    }

    /** Runs once an upload has begun, before its body is read. */
    void beforeUpload(Callable<?> action) {
        beforeUpload = action;
    }

    /** Those whose body arrived whole. */
    List<Call> calls() {
        return List.copyOf(calls);
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** What a node writes into its data folder for tools on the same machine. */
    void leaveTraces(Path data, String token) throws IOException {
        Path folder = Files.createDirectories(data.resolve("gateway"));
        Files.writeString(folder.resolve("admin-token"), token + "\n");
        Files.writeString(folder.resolve("admin-url"), url() + "\n");
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            // The text that identifies a wait is random.
            String path = exchange.getRequestURI()
                    .toString()
                    .substring("/api/v1/".length())
                    .replaceFirst("wait=[0-9a-f-]{36}", "wait=");
            if (path.startsWith("capsules?name=") || path.startsWith("zones?")) {
                assertThatCode(beforeUpload::call).doesNotThrowAnyException();
            }
            byte[] body = exchange.getRequestBody().readAllBytes();
            String type = exchange.getRequestHeaders().getFirst("Content-Type");
            calls.add(new Call(exchange.getRequestMethod(), path, type == null ? "" : type, body));
            boolean known =
                    ("Bearer " + TOKEN).equals(exchange.getRequestHeaders().getFirst("Authorization"));
            Answer answer = known
                    ? answer(exchange.getRequestMethod() + " " + path, body)
                    : problem(401, "{\"status\":401,\"detail\":\"the admin token is missing or wrong\"}");
            answer = inRange(answer, exchange.getRequestHeaders().getFirst("Range"));
            exchange.getResponseHeaders().set("Content-Type", answer.contentType());
            exchange.getResponseHeaders().set("Retry-After", "0");
            exchange.sendResponseHeaders(answer.status(), answer.length() == 0 ? -1 : answer.length());
            exchange.getResponseBody().write(answer.body());
            exchange.getResponseBody().flush();
        }
    }

    /** How many bytes were asked for with a Range header. */
    long rangeBytes() {
        return rangeBytes.get();
    }

    private Answer inRange(Answer whole, String range) {
        if (range == null || whole.status() != 200 || whole.length() > whole.body().length) {
            return whole;
        }
        String[] parts = range.split("[=-]", -1);
        byte[] part = Arrays.copyOfRange(whole.body(), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]) + 1);
        rangeBytes.addAndGet(part.length);
        return new Answer(206, whole.contentType(), part);
    }

    private Answer answer(String target, byte[] body) {
        if (target.startsWith("POST follows/writers/")) {
            return follow.answer(body)
                    .map(it -> json(200, it))
                    .orElseGet(() -> problem(502, "{\"code\":\"link-unreachable\",\"detail\":\"no session\"}"));
        }
        if (computed.containsKey(target)) {
            return new Answer(
                    200, "application/octet-stream", computed.get(target).apply(body));
        }
        Answer next = first.getOrDefault(target, new ConcurrentLinkedQueue<>()).poll();
        return next != null ? next : answers.getOrDefault(target, usualAnswer(target));
    }

    private static Answer usualAnswer(String target) {
        if (target.matches("POST storage/room\\?.*|PUT shares/[^/]+")) {
            return json(204, "");
        }
        if (target.matches("GET peers/[^/]*/link")) {
            return json(200, "{\"state\":\"linked\"}");
        }
        if (target.startsWith("GET sources/")) {
            return json(200, "{\"paths\":[],\"excludes\":[]}");
        }
        return target.equals("GET follows")
                ? json(200, "{\"items\":[]}")
                : problem(404, "{\"status\":404,\"detail\":\"there is no such thing\"}");
    }

    private static Answer json(int status, String json) {
        return new Answer(status, "application/json", json.getBytes(StandardCharsets.UTF_8));
    }

    private static Answer problem(int status, String json) {
        return new Answer(status, "application/problem+json", json.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
