package org.nonos.mesh.gateway.service.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class RouterSocketsTest {

    @Test
    void onlyShortDocumentsOfTheRouterItselfAreRead() throws IOException {
        InetAddress here = InetAddress.ofLiteral("127.0.0.1");
        HttpServer server = HttpServer.create(new InetSocketAddress(here, 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(
                                new byte
                                        [Integer.parseInt(
                                                exchange.getRequestURI().getQuery())]);
            }
        });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/?";
        try {
            assertThat(new RouterSockets(here, here).get(url + 65_537)).isEmpty();
            assertThat(new RouterSockets(here, here).get(url + 65_536)).isPresent();
            assertThat(new RouterSockets(here, here).get("no url")).isEmpty();
            assertThat(new RouterSockets(InetAddress.ofLiteral("127.0.0.2"), here).get(url + 1))
                    .isEmpty();
        } finally {
            server.stop(0);
        }
    }
}
