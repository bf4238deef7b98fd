package org.nonos.mesh.apps.hosting.service.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

class CgiTest {
    private final List<String> environment = new CopyOnWriteArrayList<>();

    /** What a client receives when a capsule writes this output. */
    private String serve(String output) throws IOException {
        return serve(output, false);
    }

    private String serve(String output, boolean onPort) throws IOException {
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .handle((request, response) -> {
                    environment.addAll(Cgi.invocation(request, 0, onPort).environment());
                    return response.sendByteArray(Mono.just(
                            Cgi.answer(output.getBytes(UTF_8), response, onPort).orElse("no head".getBytes(UTF_8))));
                })
                .bindNow();
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(
                            "GET /a%20b?q=%20 HTTP/1.0\r\nAccept-Language: fi\r\nCookie: mesh-admin-8640=secret; site-cart=private; other=secret\r\nUser-Agent: private\r\n\r\n"
                                    .getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } finally {
            server.disposeNow();
        }
    }

    @Test
    void onlyListedHeadersPassInEitherDirection() throws IOException {
        assertThat(serve("Content-Type: text/plain\nSet-Cookie: site-a=tracker\nLink: tracker\n\nbody\n\nmore"))
                .contains("Content-Type: text/plain")
                .doesNotContain("tracker")
                .endsWith("\r\n\r\nbody\n\nmore");
        assertThat(environment)
                .contains("PATH_INFO=/a b", "QUERY_STRING=q=%20", "HTTP_ACCEPT_LANGUAGE=fi")
                .noneMatch(it -> it.contains("private"));
    }

    @ParameterizedTest
    @CsvSource({"Status: 404 Gone, 404", "Location: /next, 302", "Status: 101, 200", "Status: 4040, 200"})
    void theStatusFollowsFromTheHead(String line, String status) throws IOException {
        assertThat(serve(line + "\r\n\r\n").split(" ")[1]).isEqualTo(status);
    }

    @Test
    void theHeadEndsWithinEightKibibytes() throws IOException {
        assertThat(serve("x".repeat(8_190) + "\n\nbody")).endsWith("body");
        assertThat(serve("x".repeat(8_191) + "\n\nbody")).endsWith("no head");
    }

    @Test
    void onAnOrdinaryPortAProgramHasCookiesOfItsOwnAndKnowsItsVisitor() throws IOException {
        assertThat(serve(
                        "Set-Cookie: site-a=1; HttpOnly\nSet-Cookie: __Host-site-b=2\nSet-Cookie: mesh-admin-8640=forged\n\n",
                        true))
                .contains("Set-Cookie: site-a=1; HttpOnly", "Set-Cookie: __Host-site-b=2")
                .doesNotContain("forged");
        assertThat(environment)
                .contains("HTTP_COOKIE=site-cart=private", "REMOTE_ADDR=127.0.0.1")
                .noneMatch(it -> it.contains("secret"));
    }
}
