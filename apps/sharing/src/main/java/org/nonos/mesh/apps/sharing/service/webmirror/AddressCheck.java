package org.nonos.mesh.apps.sharing.service.webmirror;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.nonos.mesh.admin.node.CheckJson;

/** Fetches the reader from the public address as a visitor would, and compares it with this node's own. */
record AddressCheck(String url, int listenerPort, ReaderFiles files) {
    /** Enough for the first TLS handshake of a busy machine, and less than a client waits. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final int MAX_BODY_BYTES = 1 << 20;

    CheckJson run() {
        HttpClient client = HttpClient.newHttpClient();
        try {
            return compare(client, System.nanoTime() + TIMEOUT.toNanos());
        } catch (ExecutionException | TimeoutException | IllegalArgumentException e) {
            return explain(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return explain(e);
        } finally {
            client.shutdownNow();
        }
    }

    private CheckJson compare(HttpClient client, long deadlineNanos)
            throws ExecutionException, InterruptedException, TimeoutException {
        String forward = "Have the proxy forward it to port " + listenerPort + " of this node, as in docs/web.md.";
        for (String path : List.of(ReaderFiles.ABOUT, ReaderFiles.PAGE, ReaderFiles.WORKER)) {
            HttpResponse<byte[]> response = client.sendAsync(
                            HttpRequest.newBuilder(URI.create(url + path.substring(1)))
                                    .build(),
                            HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_BODY_BYTES))
                    .get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (response.statusCode() != 200) {
                return result("answers with status " + response.statusCode() + ".", forward);
            }
            if (!Arrays.equals(
                    response.body(),
                    Objects.requireNonNull(files.byPath().get(path)).plain())) {
                return path.equals(ReaderFiles.ABOUT)
                        ? result("leads to another server.", forward)
                        : result(
                                "serves an altered page, which could steal keys.",
                                "Turn off whatever rewrites or caches pages in the proxy.");
            }
        }
        return result("serves this node's page for browsers, with a valid certificate.", "");
    }

    private CheckJson explain(Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException) {
                return result(
                        "has no certificate that this machine trusts.",
                        "Check the proxy's log. To get a certificate, it needs ports 80 and 443 to be open.");
            }
            if (cause instanceof UnresolvedAddressException) {
                return result(
                        "has no address in DNS.", "Add a record for this server, or correct mesh.gateway.web.url.");
            }
        }
        return result(
                "does not answer from here.",
                "Start the proxy and open its port. Some networks cannot reach their own public address, so try a phone too.");
    }

    private CheckJson result(String clause, String remedy) {
        return new CheckJson("web", url + " " + clause, remedy);
    }
}
