package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.ctl.run.FreePorts;

class CaddyLogIT {

    @Test
    void requestsThatFailOrBreakOffAreNotLogged(@TempDir Path folder) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/caddy")), "skipped without Caddy");
        HttpServer listener = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        listener.createContext("/zone", exchange -> {
            if (exchange.getRequestURI().getPath().endsWith("half")) {
                exchange.sendResponseHeaders(200, 200_000);
                exchange.getResponseBody().write(new byte[100_000]);
            }
            throw new IOException("This closes the connection.");
        });
        listener.start();
        try (WebProxy caddy =
                WebProxy.caddy(folder, FreePorts.tcp(), listener.getAddress().getPort())) {
            assertThat(statusOf(caddy.url() + "zone/half")).isEqualTo("200");
            assertThat(statusOf(caddy.url() + "zone/none")).isEqualTo("502");
        } finally {
            listener.stop(0);
        }

        assertThat(folder.resolve("caddy.log"))
                .content()
                .contains("server running")
                .doesNotContain("/zone", "remote_ip", "incomplete response");
    }

    private static String statusOf(String url) throws IOException {
        return Typed.other("curl", "-sk", "--http1.1", "--noproxy", "*", "-o", "/dev/null", "-w", "%{http_code}", url)
                .out()
                .strip();
    }
}
