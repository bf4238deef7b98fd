package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.timeout.ReadTimeoutHandler;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.springframework.boot.reactor.netty.NettyReactiveWebServerFactory;
import org.springframework.boot.web.server.WebServer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.core.publisher.Mono;
import reactor.netty.NettyPipeline;
import reactor.netty.http.server.HttpServerRequest;

class SlowClientsTest {

    @Test
    void headersThatDripInEndTheConnectionAndOthersAreServed() throws Exception {
        NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory();
        new AdminServer(InetAddress.getLoopbackAddress(), 0, Duration.ofMillis(400)).customize(factory);
        WebServer server = factory.getWebServer((request, response) -> response.setComplete());
        server.start();
        try (Socket slow = new Socket("127.0.0.1", server.getPort());
                Socket good = new Socket("127.0.0.1", server.getPort())) {
            good.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(good.getInputStream().read()).isEqualTo('H');
            slow.setSoTimeout(10_000);
            boolean ended = false;
            byte[] drops = ("GET / HTTP/1.1\r\nX: " + "y".repeat(200)).getBytes(StandardCharsets.US_ASCII);
            try {
                for (byte drop : drops) {
                    slow.getOutputStream().write(drop);
                    java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
                }
                ended = slow.getInputStream().read() < 0;
            } catch (SocketException e) {
                ended = true;
            }
            assertThat(ended).isTrue();
        } finally {
            server.stop();
        }
    }

    /**
     * On a busy machine a quick client's request arrives before the server has finished with the one before, and waits as a
     * pipelined one does. Reactor Netty 1.3.6 read nothing more after it.
     */
    @Test
    void aConnectionIsReadOnAfterARequestThatHadToWait() throws Exception {
        NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory();
        new AdminServer(InetAddress.getLoopbackAddress(), 0).customize(factory);
        WebServer server = factory.getWebServer(
                (request, response) -> request.getPath().value().equals("/slow")
                        ? Mono.delay(Duration.ofMillis(50)).then(response.setComplete())
                        : response.setComplete());
        server.start();
        try (Socket client = new Socket("127.0.0.1", server.getPort())) {
            client.setSoTimeout(10_000);
            BufferedReader answers =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            String quick = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
            String slow = "GET /slow HTTP/1.1\r\nHost: x\r\n\r\n";
            client.getOutputStream().write((slow + quick).getBytes(StandardCharsets.US_ASCII));
            assertThat(nextStatus(answers)).contains("200");
            assertThat(nextStatus(answers)).contains("200");

            client.getOutputStream().write(quick.getBytes(StandardCharsets.US_ASCII));

            assertThat(nextStatus(answers)).contains("200");
        } finally {
            server.stop();
        }
    }

    private static String nextStatus(BufferedReader answers) {
        return answers.lines()
                .filter(line -> line.startsWith("HTTP/"))
                .findFirst()
                .orElse("");
    }

    @Test
    void aPipeThatIsPublishedMayPause() throws Exception {
        NettyReactiveWebServerFactory factory = new NettyReactiveWebServerFactory();
        new AdminServer(InetAddress.getLoopbackAddress(), 0).customize(factory);
        BlockingQueue<Long> pauses = new LinkedBlockingQueue<>();
        WebServer server = factory.getWebServer((request, response) -> {
            pauses.add(longestPauseMillis(request));
            SlowUploads.allow(request);
            pauses.add(longestPauseMillis(request));
            return response.setComplete();
        });
        server.start();
        try (Socket client = new Socket("127.0.0.1", server.getPort())) {
            String begun = "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\na";
            client.getOutputStream().write(begun.getBytes(StandardCharsets.US_ASCII));

            assertThat(pauses.poll(10, TimeUnit.SECONDS)).isEqualTo(AdminServer.READ_TIMEOUT.toMillis());
            assertThat(pauses.poll(10, TimeUnit.SECONDS)).isEqualTo(SlowUploads.LONGEST_PAUSE.toMillis());
        } finally {
            server.stop();
        }
    }

    private static long longestPauseMillis(ServerHttpRequest request) {
        HttpServerRequest http = ServerHttpRequestDecorator.getNativeRequest(request);
        AtomicLong millis = new AtomicLong();
        http.withConnection(connection ->
                millis.set(((ReadTimeoutHandler) connection.channel().pipeline().get(NettyPipeline.ReadTimeoutHandler))
                        .getReaderIdleTimeInMillis()));
        return millis.get();
    }
}
