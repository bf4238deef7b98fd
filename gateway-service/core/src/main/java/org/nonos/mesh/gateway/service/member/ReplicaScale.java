package org.nonos.mesh.gateway.service.member;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tells a stopping pod whether it is being scaled away. Kubernetes stops a pod in the same way for a restart, so only the StatefulSet's
 * number of replicas shows the difference. Without a clear answer, the node counts as merely stopped.
 */
public final class ReplicaScale {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaScale.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_ANSWER_BYTES = 65_536;

    private final ReplicaProperties settings;

    public ReplicaScale(ReplicaProperties settings) {
        this.settings = settings;
    }

    /** Blocks for at most five seconds. */
    public boolean isScaledAway() {
        if (settings.scaleUrl().isEmpty()) {
            return false;
        }
        FutureTask<Integer> replicas = new FutureTask<>(this::askForReplicas);
        Thread.startVirtualThread(replicas);
        try {
            boolean scaledAway = replicas.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) <= settings.ordinal();
            if (scaledAway) {
                LOG.info("This pod is being scaled away, so the node tells its members to retire it.");
            }
            return scaledAway;
        } catch (ExecutionException | TimeoutException e) {
            LOG.warn(
                    "Kubernetes has not said whether this pod is being scaled away, so the members will list the node as stopped: {}",
                    e instanceof TimeoutException ? "no answer came in time" : String.valueOf(e.getCause()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        replicas.cancel(true);
        return false;
    }

    private int askForReplicas() throws IOException, InterruptedException {
        // The kubelet replaces the token every hour.
        String token = Files.readString(settings.accountDir().resolve("token")).strip();
        if (!token.matches("[!-~]+")) {
            throw new IOException("the file token holds no token");
        }
        HttpRequest request = HttpRequest.newBuilder(URI.create(settings.scaleUrl()))
                .header("Authorization", "Bearer " + token)
                .header("Accept", "application/json")
                .build();
        try (HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(trustingTheCluster())
                .build()) {
            HttpResponse<String> answer = client.send(
                    request,
                    HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofString(), MAX_ANSWER_BYTES));
            if (answer.statusCode() != 200) {
                throw new IOException("the API has answered with status " + answer.statusCode());
            }
            return replicasIn(answer.body());
        }
    }

    private SSLContext trustingTheCluster() throws IOException {
        String authorities = Files.readString(settings.accountDir().resolve("ca.crt"));
        return SslBundle.of(new PemSslStoreBundle(null, PemSslStoreDetails.forCertificates(authorities)))
                .createSslContext();
    }

    private static int replicasIn(String answer) throws IOException {
        JsonNode scale = JsonMapper.shared().readTree(answer);
        if (!scale.path("kind").asString("").equals("Scale")) {
            throw new IOException("the API's answer is not of the kind Scale");
        }
        // Kubernetes leaves a zero out.
        JsonNode replicas = scale.path("spec").path("replicas");
        return replicas.isMissingNode() ? 0 : replicas.intValue();
    }
}
