package org.nonos.mesh.gateway.service.web;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.grpc.Status;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

class BrokenAnswerLogTest {

    @Test
    void aLayerThatGoesDuringADownloadMakesOneLine() throws IOException {
        assertThat(logOf(Status.UNAVAILABLE.asRuntimeException()))
                .singleElement()
                .matches(line -> line.getThrowableProxy() == null);
    }

    @Test
    void aBugKeepsItsStackTrace() throws IOException {
        assertThat(logOf(new IllegalStateException("planted")))
                .singleElement()
                .matches(line -> line.getThrowableProxy() != null);
    }

    private static List<ILoggingEvent> logOf(RuntimeException failure) throws IOException {
        BrokenAnswerLog.install();
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((_, response) -> response.sendHeaders().then(Mono.error(failure)))
                .bindNow();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(log);
        try (Socket client = new Socket("127.0.0.1", server.port())) {
            client.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(client.getInputStream().readAllBytes()).isNotEmpty();
        } finally {
            root.detachAppender(log);
            server.disposeNow();
        }
        return log.list.stream()
                .filter(line -> line.getFormattedMessage().matches("(?s).*(ended early|Error finishing response).*"))
                .toList();
    }
}
