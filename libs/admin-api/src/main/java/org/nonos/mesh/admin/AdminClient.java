package org.nonos.mesh.admin;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/**
 * Sends calls to one node. It is thread-safe, blocks, does not retry, and reports failures as {@link AdminException}.
 *
 * <p>Fields that an older node lacks are null if they are {@code @Nullable}, else empty, zero or false. Fields that only a newer
 * node has are in {@link Answer#json}.
 */
public final class AdminClient implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);

    private final URI url;
    private final String token;
    private final HttpClient http;

    /**
     * Makes no connection yet.
     *
     * @param url such as {@code http://127.0.0.1:8640}
     * @param token the text of the node's {@code admin-token} or {@code read-token}
     */
    public AdminClient(URI url, String token) {
        this.url = url.toString().endsWith("/") ? url : URI.create(url + "/");
        this.token = token.strip();
        // The HTTP client would refuse it too, but quotes it.
        if (!this.token.chars().allMatch(c -> c >= ' ' && c <= '~')) {
            throw new IllegalArgumentException(
                    "a token must be one line of ASCII; pass the text of gateway/admin-token");
        }
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        if ("http".equals(url.getScheme())) {
            // The default context reads all trusted certificates, which takes a sixth of a short command's time.
            client.sslContext(new SSLContext(null, null, "none") {}).sslParameters(new SSLParameters());
        }
        this.http = client.build();
    }

    /**
     * Reads address and token from the data folder of a node on this machine.
     *
     * @throws IOException if no node has started there, or its files belong to another user
     */
    public static AdminClient ofDataFolder(Path data) throws IOException {
        return new AdminClient(
                URI.create(Files.readString(data.resolve("gateway/admin-url")).strip()),
                Files.readString(data.resolve("gateway/admin-token")));
    }

    /** The node's address, with a final slash. */
    public URI url() {
        return url;
    }

    /** Sends the call and returns its answer. */
    public <T> T send(Call<T> call) {
        return exchange(call).value();
    }

    /** Like {@link #send}, and keeps the answer's JSON. */
    public <T> Answer<T> exchange(Call<T> call) {
        Response response = new Response(url, request(call.request(url), HttpResponse.BodyHandlers.ofInputStream()));
        if (response.http().statusCode() >= 300) {
            throw response.refusal();
        }
        return call.read(response);
    }

    /** All items of a list; pages are requested as the stream is consumed. */
    public <T> Stream<T> list(PagedList<T> list) {
        return list.items(this::exchange);
    }

    /** Whether a node answers, is ready, and accepts the token. */
    public boolean isReady() {
        try {
            return probe("readyz") == 200 && probe("api/v1/") != 401;
        } catch (AdminException.Unreachable e) {
            return false;
        }
    }

    private int probe(String path) {
        return request(
                        HttpRequest.newBuilder(url.resolve(path)).timeout(PROBE_TIMEOUT),
                        HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    private <B> HttpResponse<B> request(HttpRequest.Builder request, HttpResponse.BodyHandler<B> body) {
        try {
            return http.send(request.header("Authorization", "Bearer " + token).build(), body);
        } catch (IOException e) {
            throw new AdminException.Unreachable(url, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminException.Interrupted(e);
        }
    }

    /** Waits for calls in progress, so close streamed answers first. */
    @Override
    public void close() {
        http.close();
    }
}
