package org.nonos.mesh.apps.hosting.service.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.resolver.DefaultAddressResolverGroup;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;

/** Requests one page of a capsule through a listener of its own, which no visitor can reach. */
record SiteProbe(CapsuleServer server) {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int FIRST_ERROR_STATUS = 400;

    /** @throws CallFailure unless the whole answer arrives in time, with a status below 400 */
    void run(Bytes32 id, String path) {
        CapsuleLog log = new CapsuleLog();
        DisposableServer listener = server.host(() -> new CapsuleServer.Served(id, Optional.empty()), log);
        try {
            Optional<Integer> status = get(listener.port(), path);
            if (status.isEmpty() || status.get() >= FIRST_ERROR_STATUS) {
                String result = status.map(it -> "the status " + it).orElse("no complete answer");
                String lastLine = new String(log.bytes(), UTF_8).lines().reduce("", (_, line) -> " (" + line + ")");
                throw SandboxPool.notRunnable("the probe GET " + path + " got " + result + lastLine);
            }
        } finally {
            listener.dispose();
        }
    }

    private static Optional<Integer> get(int port, String path) {
        return HttpClient.newConnection()
                .resolver(DefaultAddressResolverGroup.INSTANCE)
                .headers(headers -> headers.set("Host", "probe.mesh"))
                .get()
                .uri(URI.create("http://127.0.0.1:" + port + path))
                .response((response, body) ->
                        body.then(Mono.just(response.status().code())))
                .single()
                .timeout(TIMEOUT)
                .onErrorComplete()
                .blockOptional();
    }
}
