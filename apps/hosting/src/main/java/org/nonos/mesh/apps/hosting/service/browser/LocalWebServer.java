package org.nonos.mesh.apps.hosting.service.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.site.Exchange;
import org.nonos.mesh.apps.hosting.service.site.SiteServer;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.socks.LocalNames;
import org.springframework.http.HttpStatus;
import reactor.netty.DisposableServer;

/** The web server behind the SOCKS port. It starts with its first use. */
public final class LocalWebServer implements LocalNames, AutoCloseable {

    /** The last label is a petname, an alias or a zone's address; addresses of services and nodes have other lengths. */
    private static final Pattern NAME = Pattern.compile("(.*\\.)?([^.]{1,34}|[^.]{63})\\.mesh");

    private static final Set<String> THIS_MACHINE = Set.of("127.0.0.1", "localhost", "[::1]");

    private static final String PAC_TYPE = "application/x-ns-proxy-autoconfig";

    private record Started(SiteRouter router, DisposableServer listener) {}

    private final SiteServer server;
    private final IntFunction<SiteRouter> routers;
    private final IntSupplier socksPort;
    private final Callers callers;
    private @Nullable Started started;

    /**
     * @param routers is given the SOCKS port
     * @param socksPort 0 while nothing listens there
     */
    LocalWebServer(SiteServer server, IntFunction<SiteRouter> routers, IntSupplier socksPort, Callers callers) {
        this.server = server;
        this.routers = routers;
        this.socksPort = socksPort;
        this.callers = callers;
    }

    private synchronized Started started() {
        if (started == null) {
            started =
                    new Started(routers.apply(socksPort.getAsInt()), server.listen(this::handle, CallFailure::detail));
        }
        return started;
    }

    /** Looks a site up, and returns its URL. Blocks. */
    public String open(String typed, boolean stale) {
        if (socksPort.getAsInt() == 0) {
            throw CallFailure.conflict(
                    ErrorCodes.NEEDS_SETTING,
                    "Sites are shown at the SOCKS port, which is not open; set mesh.gateway.socks-enabled=true, or see mesh doctor.");
        }
        return started().router().open(typed, stale, socksPort.getAsInt());
    }

    private void handle(Exchange exchange) throws IOException {
        String host = exchange.host();
        // A name under .mesh with one of these ports did not pass the proxy: somebody's DNS server has pointed it here.
        boolean direct = exchange.port() == socksPort.getAsInt() || exchange.port() == webPort();
        try {
            if (host.endsWith(SiteRouter.LOCALHOST)) {
                started().router().route(exchange, SiteRouter.LOCALHOST, callers);
            } else if (host.endsWith(SiteRouter.MESH) && !direct) {
                started().router().route(exchange, SiteRouter.MESH, callers);
            } else if (THIS_MACHINE.contains(host)) {
                describePort(exchange);
            } else {
                exchange.sendEmpty(HttpStatus.MISDIRECTED_REQUEST);
            }
        } catch (ZoneFailure e) {
            throw ZoneCalls.failure(e);
        } catch (UncheckedIOException e) {
            throw new IOException(e);
        }
    }

    /** With the port that the client used, which may be forwarded. */
    private static void describePort(Exchange exchange) throws IOException {
        String script = """
                function FindProxyForURL(url, host) {
                    return /\\.mesh\\.?$/i.test(host) ? "SOCKS5 127.0.0.1:%s" : "DIRECT";
                }
                """.formatted(exchange.port());
        // A browser that cannot fetch its script connects directly, and so asks DNS for secret names.
        exchange.sendText(HttpStatus.NOT_IMPLEMENTED, "text/plain", """
                Sites open at http://NAME.localhost:%1$s/, or with: mesh open NAME
                This is a SOCKS5 proxy; use socks5h://127.0.0.1:%1$s

                For http://NAME.mesh/, give your browser this automatic proxy configuration URL:
                data:%2$s;base64,%3$s
                """.formatted(
                        exchange.port(), PAC_TYPE, Base64.getEncoder().encodeToString(script.getBytes(UTF_8))));
    }

    @Override
    public boolean isName(String host) {
        return NAME.matcher(host).matches();
    }

    @Override
    public Optional<String> addressOf(String host, BooleanSupplier isOwnAccount) {
        if (!callers.mayUse(host.substring(0, host.length() - SiteRouter.MESH.length()), isOwnAccount)) {
            return Optional.empty();
        }
        try {
            return started().router().names().locate(host).target() instanceof SiteTarget.Service service
                    ? Optional.of(service.address())
                    : Optional.empty();
        } catch (ZoneFailure | CallFailure e) {
            // SOCKS has no words for the cause; an HTTP client goes on to the page that has.
            return Optional.empty();
        }
    }

    @Override
    public Socket connectToWeb(BooleanSupplier isOwnAccount) throws IOException {
        return callers.connect(webPort(), isOwnAccount);
    }

    int webPort() {
        return started().listener().port();
    }

    @Override
    public synchronized void close() {
        if (started != null) {
            started.listener().dispose();
            started.router().services().close();
        }
    }
}
