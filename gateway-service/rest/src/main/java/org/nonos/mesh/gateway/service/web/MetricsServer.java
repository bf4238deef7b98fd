package org.nonos.mesh.gateway.service.web;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.server.WebServer;
import org.springframework.context.SmartLifecycle;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.http.server.reactive.HttpHandler;

/** Serves metrics and health on a port of their own, so that a monitor need not reach the admin API. No token opens anything else here. */
public final class MetricsServer implements SmartLifecycle {

    private final Optional<InetSocketAddress> bind;
    private final Supplier<HttpHandler> admin;
    private final Supplier<ReactorResourceFactory> threads;
    private @Nullable WebServer server;

    /**
     * @param bind is empty if the operator has asked for no such port
     * @param admin returns the handler of the admin port, whose guard also checks the host name
     */
    public MetricsServer(
            Optional<InetSocketAddress> bind, Supplier<HttpHandler> admin, Supplier<ReactorResourceFactory> threads) {
        this.bind = bind;
        this.admin = admin;
        this.threads = threads;
    }

    @Override
    public void start() {
        bind.ifPresent(this::listen);
    }

    private void listen(InetSocketAddress address) {
        NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory();
        factory.setResourceFactory(threads.get());
        new AdminServer(address.getAddress(), address.getPort()).customize(factory);
        HttpHandler handler = admin.get();
        WebServer made = factory.getWebServer((request, response) -> {
            if (AdminGuard.isOpen(request.getPath().value())) {
                return handler.handle(request, response);
            }
            response.setStatusCode(HttpStatus.NOT_FOUND);
            return response.setComplete();
        });
        made.start();
        server = made;
    }

    @Override
    public void stop() {
        if (server != null) {
            server.stop();
            server = null;
        }
    }

    @Override
    public boolean isRunning() {
        return server != null;
    }
}
