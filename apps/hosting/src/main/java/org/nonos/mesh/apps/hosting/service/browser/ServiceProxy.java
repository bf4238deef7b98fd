package org.nonos.mesh.apps.hosting.service.browser;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.resolver.NoopAddressResolverGroup;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.site.Exchange;
import org.nonos.mesh.apps.hosting.service.site.SitePolicy;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.socks.SocksServer;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import reactor.core.publisher.Sinks;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.transport.ProxyProvider;

/** Shows a web server in the mesh under a local origin, which gives it a secure context and this node's content policy. */
final class ServiceProxy implements AutoCloseable {

    private static final int MAX_CONNECTIONS_EACH = 32;
    private static final int MAX_WAITING = 256;
    private static final Duration IDLE = Duration.ofSeconds(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Of one connection (RFC 9110 §7.6.1), or answered here. */
    private static final Pattern WITHHELD =
            Pattern.compile("(?i)Host|Connection|Keep-Alive|TE|Upgrade|Expect|Proxy-.*");

    /** Others, such as {@code Link} and {@code Report-To}, could make the browser call out. */
    private static final Pattern PASSED = Pattern.compile(
            "(?i)Content-(Type|Length|Range|Encoding|Language|Disposition|Security-Policy)"
                    + "|Accept-Ranges|Allow|Cache-Control|ETag|Expires|Last-Modified|Location|Retry-After|Set-Cookie|Vary|WWW-Authenticate");

    private final ConnectionProvider connections = ConnectionProvider.builder("mesh-sites")
            .maxConnections(MAX_CONNECTIONS_EACH)
            .pendingAcquireMaxCount(MAX_WAITING)
            .pendingAcquireTimeout(TIMEOUT)
            .maxIdleTime(IDLE)
            .evictInBackground(IDLE)
            .disposeInactivePoolsInBackground(TIMEOUT, TIMEOUT)
            .build();
    private final HttpClient client;

    ServiceProxy(int socksPort) {
        this.client = HttpClient.create(connections)
                .proxy(proxy -> proxy.type(ProxyProvider.Proxy.SOCKS5)
                        .socketAddress(new InetSocketAddress(SocksServer.ADDRESS, socksPort))
                        .connectTimeoutMillis(TIMEOUT.toMillis()))
                .resolver(NoopAddressResolverGroup.INSTANCE)
                .responseTimeout(Exchange.WRITE_TIMEOUT);
    }

    /** Blocks. */
    void forward(SiteTarget.Service service, Exchange exchange) {
        String local = exchange.originOf(exchange.host());
        HttpClient.RequestSender sender = client.headers(
                        headers -> copyRequest(exchange, headers, local, service.identity()))
                .request(exchange.request().method())
                .uri(service.identity() + exchange.target());
        HttpClient.ResponseReceiver<?> receiver = exchange.isGetOrHead()
                ? sender
                : sender.send(exchange.request().receive().retain());
        Sinks.Empty<Void> visitorGone = Sinks.empty();
        exchange.response()
                .withConnection(
                        connection -> connection.onTerminate().subscribe(null, _ -> {}, visitorGone::tryEmitEmpty));
        receiver.response((answer, body) -> {
                    copyResponse(answer, exchange.response(), service.identity(), local);
                    return exchange.response().send(body.retain());
                })
                .takeUntilOther(visitorGone.asMono())
                .onErrorMap(_ -> new CallFailure(
                        CallFailure.Kind.UPSTREAM_FAILED,
                        ErrorCodes.LINK_UNREACHABLE,
                        "No web server answered at this service's port " + service.port() + "; "
                                + ServiceAddress.adviceIfUnreachable(service.identity()) + "."))
                .blockLast();
    }

    private static void copyRequest(Exchange exchange, HttpHeaders headers, String local, String remote) {
        for (Map.Entry<String, String> header : exchange.request().requestHeaders()) {
            if (!WITHHELD.matcher(header.getKey()).matches()) {
                headers.add(header.getKey(), header.getValue().replace(local, remote));
            }
        }
    }

    private static void copyResponse(
            HttpClientResponse answer, HttpServerResponse response, String remote, String local) {
        response.status(answer.status().code());
        for (Map.Entry<String, String> header : answer.responseHeaders()) {
            if (PASSED.matcher(header.getKey()).matches()) {
                String value = header.getValue().replace(remote, local);
                // A second content policy can only restrict, except for the reports that it asks for.
                response.addHeader(
                        header.getKey(),
                        header.getKey().equalsIgnoreCase(SitePolicy.CONTENT_POLICY)
                                ? value.replaceAll("(?i)report-(uri|to)[^;,]*", "")
                                : value);
            }
        }
    }

    @Override
    public void close() {
        connections.dispose();
    }
}
