package org.nonos.mesh.ctl.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.AdminClient;
import org.nonos.mesh.admin.AdminException;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.ProblemJson;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The command line's {@link AdminClient}: retries while a layer is busy, and turns failures into exit statuses. */
public final class NodeClient implements AutoCloseable {

    public static final String DEFAULT_URL = "http://127.0.0.1:8640";

    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CPU_SAMPLE = Duration.ofSeconds(2);

    /** Null while the node has not written its address. */
    private volatile @Nullable AdminClient admin;

    private volatile String token;
    private final @Nullable Path data;

    public NodeClient(String url, String token) {
        this(NodeAddress.requirePrivateOrTls(NodeAddress.parse(url), InetAddress::getAllByName), token, null);
    }

    private NodeClient(@Nullable URI base, String token, @Nullable Path data) {
        this.admin = base == null ? null : new AdminClient(base, token);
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
        if (!url.isEmpty() && Files.notExists(data)) {
            throw new CtlFailure(
                    ExitCode.CONFIG,
                    "no node has run in " + data + " yet, so --url needs a token; set MESH_TOKEN, or use --token-file");
        }
        NodeTraces traces = NodeTraces.read(data);
        return url.isEmpty()
                ? new NodeClient(traces.address(), traces.token(), data)
                : new NodeClient(url, traces.token());
    }

    public URI url() {
        return admin().url();
    }

    private AdminClient admin() {
        AdminClient known = admin;
        if (known == null) {
            throw new CtlFailure(
                    ExitCode.UNREACHABLE,
                    "the node of " + data
                            + " has not recorded its address yet; wait if it is still starting, otherwise "
                            + startHint());
        }
        return known;
    }

    /** Where the web page signs in by itself; holds the token, so it goes to the terminal only. */
    public String loginUrl() {
        // A proxy may stand before an address that the user has given, and would log a query.
        return url()
                + (data == null
                        ? "#token=" + URLEncoder.encode(token, StandardCharsets.UTF_8)
                        : "login?token=" + token);
    }

    /** {@link #loginUrl} on a terminal; what goes anywhere else may end in a log. */
    public String pageHint(boolean terminal) {
        return terminal ? loginUrl() : url() + " (mesh page prints the address that signs in)";
    }

    /** Returns nothing for status 404. */
    public <T> Optional<T> sendIfFound(Call<T> call) {
        try {
            return Optional.of(send(call));
        } catch (NodeRefusal e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public <T> T send(Call<T> call) {
        return exchange(call).value();
    }

    /** Waits for a busy layer if the call is repeatable. */
    public <T> Answer<T> exchange(Call<T> call) {
        return call.isRepeatable() ? whileBusy(() -> exchangeOnce(call)) : exchangeOnce(call);
    }

    /** The items of all pages. */
    public <T> Stream<T> list(PagedList<T> list) {
        return list.items(this::exchange);
    }

    private <T> Answer<T> exchangeOnce(Call<T> call) {
        Polling polling = new Polling();
        while (true) {
            String shown = token;
            try {
                return admin().exchange(call.header(ProblemJson.COMMAND_HEADER, "1"));
            } catch (AdminException e) {
                if (e instanceof AdminException.Refused refused && refused.status() == 401 && takeNewToken(shown)) {
                    if (call.isRepeatable()) {
                        continue;
                    }
                    // Watches and follows outlast this status, as they do a restart of the node.
                    throw new CtlFailure(
                            ExitCode.UNREACHABLE,
                            "the node's admin token was replaced during this command; run it again");
                }
                if (!(call.isRepeatable() && e.getCause() instanceof HttpTimeoutException && isOnlySlow(polling))) {
                    throw failure(e);
                }
            }
        }
    }

    /** Returns whether the data folder has another token than the refused one. Further calls then show the new token. */
    private synchronized boolean takeNewToken(String refused) {
        if (data != null && token.equals(refused)) {
            String present = NodeTraces.read(data).token();
            if (!present.equals(refused)) {
                // The old client is not closed, because that would wait for the calls of other threads.
                admin = new AdminClient(url(), present);
                token = present;
            }
        }
        return !token.equals(refused);
    }

    /** After a timeout: whether the node is on this machine, and still computes. */
    private boolean isOnlySlow(Polling waited) {
        if (data == null || waited.hasLasted(Call.LONG_TIMEOUT)) {
            return false;
        }
        ProgressTimeout sample = ProgressTimeout.ofNode(CPU_SAMPLE, data);
        Polling.sleep(CPU_SAMPLE.toMillis() + 1);
        return !sample.isOver();
    }

    /** Untyped, like the methods that follow: for tests of the JSON itself. */
    public JsonNode get(String path) {
        return send(Call.get(JsonNode.class, path));
    }

    public JsonNode post(String path, String jsonBody) {
        return send(Call.post(JsonNode.class, path).json(jsonBody));
    }

    public void delete(String path) {
        send(Call.delete(path));
    }

    public InputStream bytes(String path) {
        return send(Call.get(Content.class, path)).stream();
    }

    /** An empty object. */
    public ObjectNode json() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** @throws CtlFailure if a capsule of this length exceeds the node's size limit, its quota or its disk */
    public void makeRoom(long bytes) {
        send(CapsuleApi.makeRoom(bytes));
    }

    /** Repeats a call while a layer is busy, and says so if that takes more than a moment. */
    public <T> T whileBusy(Supplier<T> call) {
        Polling polling = new Polling();
        for (int attempt = 1; ; attempt++) {
            try {
                return call.get();
            } catch (LayerUnavailable late) {
                if (!late.isBusy() || (polling.hasLasted(BUSY_TIMEOUT) && !isOnlySlow(polling))) {
                    throw late;
                }
                if (attempt == 2) {
                    System.err.println("The node is busy; trying again for up to " + BUSY_TIMEOUT.toSeconds()
                            + " s, or for as long as it makes progress");
                }
                Polling.sleep(Math.min(late.retryAfter().toMillis(), BUSY_TIMEOUT.toMillis()));
            }
        }
    }

    /** Waits for a layer that is busy: a file can be sent again, and at worst there are two capsules of it. */
    public JsonNode publish(Path file, String name, String version) {
        try {
            return exchange(CapsuleApi.publish(
                                    HttpRequest.BodyPublishers.ofFile(file),
                                    name,
                                    version,
                                    CapsuleApi.DEFAULT_DATA_SHARDS)
                            .repeatable())
                    .json();
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.NOT_FOUND, "there is no readable file " + file + "; check the path and its permissions");
        }
    }

    /** The capsule's bytes; the caller closes the stream. */
    public InputStream content(String capsuleId) {
        return send(CapsuleApi.content(capsuleId)).stream();
    }

    /** Bytes whose reader learns when the node stops before their end. */
    public Download download(Call<Content> call) {
        Content content = ResumingContent.open(this, call);
        return new Download(url(), content.stream(), content.length(), Download.PATIENCE, content.disposition());
    }

    /**
     * Whether the node answers that it is ready. Another one that has taken its old address does not count: it refuses
     * the token.
     */
    public boolean ready() {
        try {
            return admin != null && admin.isReady();
        } catch (AdminException e) {
            throw failure(e);
        }
    }

    private CtlFailure failure(AdminException e) {
        return switch (e) {
            case AdminException.Refused refused -> refusal(refused);
            case AdminException.Unreachable _
            when data == null && !(e.getCause() instanceof ConnectException) ->
                new CtlFailure(
                        ExitCode.UNREACHABLE,
                        e.getMessage() + " If so, check the timeouts and size limits of any proxy in front of it");
            case AdminException.Unreachable _ ->
                new CtlFailure(ExitCode.UNREACHABLE, e.getMessage() + " " + startHint());
            default -> new CtlFailure(ExitCode.FAILED, String.valueOf(e.getMessage()));
        };
    }

    private CtlFailure refusal(AdminException.Refused refused) {
        int status = refused.status();
        if ((status == 401 || status == 403) && data != null && FolderLock.of(data) == FolderLock.FREE) {
            return new CtlFailure(
                    ExitCode.DENIED,
                    "the node of " + data + " is not running, and another node or program now answers at its address "
                            + url() + "; " + startHint());
        }
        return status == 503 ? new LayerUnavailable(refused) : new NodeRefusal(refused);
    }

    private String startHint() {
        return (data == null ? "mesh up" : NodeTraces.start(data)) + " starts it";
    }

    @Override
    public void close() {
        if (admin != null) {
            admin.close();
        }
    }
}
