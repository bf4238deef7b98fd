package org.nonos.mesh.ctl.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.ExitCode;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** One node's admin REST API ({@code /api/v1}), with its token. Every call has a time limit. */
public final class NodeClient implements AutoCloseable {

    public static final int DEFAULT_DATA_SHARDS = 4;

    public static final String DEFAULT_URL = "http://127.0.0.1:8640";

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** For what changes something; longer than a node takes before it gives up itself. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(75);

    private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(30);
    private static final ObjectMapper JSON = new ObjectMapper();

    private final @Nullable URI base;
    private final String token;
    private final @Nullable Path data;
    private final Patience patience = new Patience(System.err::println);
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(3))
            .build();

    public NodeClient(String url, String token) {
        this(NodeAddress.parse(url), token, null);
    }

    private NodeClient(@Nullable URI base, String token, @Nullable Path data) {
        this.base = base;
        this.token = token;
        this.data = data;
    }

    /**
     * Finds address and token in a node's data folder. A node that is still starting has said nothing of its address:
     * until it has, {@link #ready} is false, and calls fail.
     *
     * @param url empty: what the node wrote into its folder
     */
    public static NodeClient ofDataFolder(Path data, String url) {
        NodeTraces traces = NodeTraces.read(data);
        return url.isEmpty()
                ? new NodeClient(traces.address(), traces.token(), data)
                : new NodeClient(url, traces.token());
    }

    public URI url() {
        URI known = base;
        if (known == null) {
            throw new CtlFailure(
                    ExitCode.UNREACHABLE,
                    "the node of " + data + " has not said yet where it answers; it is starting, or " + startHint());
        }
        return known;
    }

    /** Where the web page signs in by itself; holds the token, so it goes to the terminal only. */
    public String loginUrl() {
        return url() + "login?token=" + token;
    }

    /** {@link #loginUrl} on a terminal; what goes anywhere else may end in a log. */
    public String pageHint(boolean terminal) {
        return terminal ? loginUrl() : url() + " (mesh page prints the address that signs in)";
    }

    /** Waits for a layer that is busy. */
    public JsonNode get(String path) {
        return patience.with(() -> json(request(path, TIMEOUT).GET().build()));
    }

    public JsonNode post(String path, String jsonBody) {
        return json(request(path, CHANGE_TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(jsonBody))
                .build());
    }

    /** A request that does no harm when it is made twice; waits for a layer that is busy. */
    public JsonNode postRepeatable(String path, String jsonBody) {
        return patience.with(() -> post(path, jsonBody));
    }

    /** For what may take minutes; waits while the node is busy. */
    public JsonNode postBytes(String path, byte[] body) {
        return patience.with(() -> json(request(path, TRANSFER_TIMEOUT)
                .header("Content-Type", "application/octet-stream")
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build()));
    }

    /** An empty object, to be filled as a request's body. */
    public ObjectNode json() {
        return JSON.createObjectNode();
    }

    public JsonNode put(String path, String jsonBody) {
        return json(request(path, CHANGE_TIMEOUT)
                .header("Content-Type", "application/json")
                .PUT(HttpRequest.BodyPublishers.ofString(jsonBody))
                .build());
    }

    public void delete(String path) {
        json(request(path, CHANGE_TIMEOUT).DELETE().build());
    }

    /** @throws CtlFailure if a capsule of this length exceeds the node's size limit, its quota or its disk */
    public void makeRoom(long bytes) {
        try {
            postRepeatable("storage/room?bytes=" + bytes, "");
        } catch (CtlFailure e) {
            // Release 0.1.0 lacks the path, and refuses the upload itself.
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
        }
    }

    /** Repeats a call while a layer is busy. */
    public <T> T whileBusy(Supplier<T> call) {
        return patience.with(call);
    }

    public JsonNode publish(Path file, String name, String version) {
        return publish(file, name, version, DEFAULT_DATA_SHARDS);
    }

    /** Waits for a layer that is busy: a file can be sent again, and at worst there are two capsules of it. */
    public JsonNode publish(Path file, String name, String version, int dataShards) {
        return patience.with(() -> publishOnce(file, name, version, dataShards));
    }

    private JsonNode publishOnce(Path file, String name, String version, int dataShards) {
        try (InputStream bytes = Files.newInputStream(file)) {
            return publish(bytes, Files.size(file), name, version, dataShards);
        } catch (IOException e) {
            throw new CtlFailure(ExitCode.NOT_FOUND, "there is no readable file " + file);
        }
    }

    /**
     * @param length how many bytes there are; negative where only the end of the stream tells
     * @throws CtlFailure also when the bytes cannot be read to their end; then nothing was published
     */
    public JsonNode publish(InputStream bytes, long length, String name, String version, int dataShards) {
        String query = "capsules?name=" + encode(name) + "&version=" + encode(version)
                + (dataShards == DEFAULT_DATA_SHARDS ? "" : "&dataShards=" + dataShards);
        HttpRequest.BodyPublisher body = HttpRequest.BodyPublishers.ofInputStream(() -> bytes);
        return json(request(query, timeToPublish(length))
                .header("Content-Type", "application/octet-stream")
                .POST(length < 0 ? body : HttpRequest.BodyPublishers.fromPublisher(body, length))
                .build());
    }

    /** A disk takes a mebibyte in a second, however slow; whoever writes into a pipe may take a day. */
    private static Duration timeToPublish(long length) {
        return length < 0 ? Duration.ofDays(1) : TRANSFER_TIMEOUT.plusSeconds(length >> 20);
    }

    /** The capsule's bytes; the caller closes the stream. */
    public InputStream content(String capsuleId) {
        return bytes("capsules/" + capsuleId + "/content");
    }

    /** What lies at a path that answers with bytes; the caller closes the stream. */
    public InputStream bytes(String path) {
        return response(path).body();
    }

    /** The same, for somebody who wants to know when the node stops before their end. */
    public Download download(String path) {
        HttpResponse<InputStream> response = response(path);
        long length = response.headers().firstValueAsLong("Content-Length").orElse(-1);
        return new Download(
                url(),
                response.body(),
                length,
                Download.PATIENCE,
                response.headers().firstValue("Content-Disposition").orElse(""));
    }

    /** The bytes that a POST without a body makes; the caller closes the stream. */
    public InputStream make(String path) {
        return response(request(path, TRANSFER_TIMEOUT)
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build())
                .body();
    }

    private HttpResponse<InputStream> response(String path) {
        return response(request(path, TRANSFER_TIMEOUT).GET().build());
    }

    private HttpResponse<InputStream> response(HttpRequest request) {
        try {
            HttpResponse<InputStream> response = http.send(request, HttpResponse.BodyHandlers.ofInputStream());
            if (response.statusCode() >= 300) {
                try (InputStream body = response.body()) {
                    throw failure(response.statusCode(), new String(body.readNBytes(65_536), StandardCharsets.UTF_8));
                }
            }
            return response;
        } catch (IOException e) {
            throw unreachable(e);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /**
     * Whether the node answers that it is ready. Another one that has taken its old address does not count: it refuses
     * the token.
     */
    public boolean ready() {
        return base != null && status("readyz") == 200 && status("api/v1/") != 401;
    }

    /** 0: no answer. */
    private int status(String path) {
        HttpRequest request = HttpRequest.newBuilder(url().resolve(path))
                .timeout(Duration.ofSeconds(2))
                .header("Authorization", "Bearer " + token)
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        } catch (IOException e) {
            return 0;
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private HttpRequest.Builder request(String path, Duration timeout) {
        return HttpRequest.newBuilder(url().resolve("api/v1/" + path))
                .timeout(timeout)
                .header("Authorization", "Bearer " + token)
                .header("Accept", "application/json, application/problem+json");
    }

    private JsonNode json(HttpRequest request) {
        try {
            HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 300) {
                throw failure(response.statusCode(), response.body());
            }
            return response.body().isBlank() ? JSON.createObjectNode() : JSON.readTree(response.body());
        } catch (JacksonException e) {
            throw new CtlFailure(ExitCode.FAILED, "what answers at " + url() + " is no mesh node: it speaks no JSON");
        } catch (IOException e) {
            throw unreachable(e);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private CtlFailure failure(int status, String body) {
        if ((status == 401 || status == 403) && data != null && FolderLock.of(data) == FolderLock.FREE) {
            return new CtlFailure(
                    ExitCode.DENIED,
                    "the node of " + data + " does not run, and another node or program answers at " + url()
                            + " where it did; " + startHint());
        }
        String detail = "";
        boolean busy = false;
        try {
            JsonNode problem = JSON.readTree(body);
            detail = problem.path("detail").asString(problem.path("title").asString(""));
            busy = problem.path("code").asString("").equals("layer-busy");
        } catch (JacksonException e) {
            detail = "HTTP " + status;
        }
        int exit = switch (status) {
            case 401, 403 -> ExitCode.DENIED;
            case 404 -> ExitCode.NOT_FOUND;
            default -> ExitCode.FAILED;
        };
        String sentence = detail.isEmpty() ? "the node answered HTTP " + status : detail;
        return status == 503 ? new LayerUnavailable(sentence, busy) : new CtlFailure(exit, sentence);
    }

    private CtlFailure unreachable(IOException e) {
        String why = switch (e) {
            case ConnectException refused -> "nothing listens there";
            case HttpTimeoutException late -> "nothing came in time";
            default -> "the connection broke off";
        };
        return new CtlFailure(
                ExitCode.UNREACHABLE,
                "the node at " + url() + " does not answer (" + why + "); is it running? " + startHint());
    }

    private String startHint() {
        return (data == null ? "mesh up" : NodeTraces.start(data)) + " starts it";
    }

    private static CtlFailure interrupted() {
        Thread.currentThread().interrupt();
        return new CtlFailure(ExitCode.FAILED, "interrupted");
    }

    /** For a query, or a part of a path. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        http.close();
    }
}
