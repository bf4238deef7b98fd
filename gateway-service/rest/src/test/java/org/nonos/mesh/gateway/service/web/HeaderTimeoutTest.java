package org.nonos.mesh.gateway.service.web;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The admin server's deadline for a request's headers, in virtual time. */
class HeaderTimeoutTest {

    private static final String REQUEST = "GET / HTTP/1.1\r\nHost: x\r\n\r\n";
    private static final long HOUR_MILLIS = 3_600_000;

    private final EmbeddedChannel channel = new EmbeddedChannel();

    @BeforeEach
    void connect() {
        channel.freezeTime();
        channel.pipeline().addLast(new HttpServerCodec(), new AdminServer.HeaderTimeout(AdminServer.HEADER_TIMEOUT));
    }

    @AfterEach
    void release() {
        channel.finishAndReleaseAll();
    }

    @Test
    void aSilentClientHasFifteenSeconds() {
        assertClosesAfter(15_000);
    }

    @Test
    void drippingHeadersGainNoTime() {
        receive("GET / HTTP/1.1\r\nX: ");
        for (int second = 1; second <= 14; second++) {
            pass(1_000);
            receive("y");
        }
        assertClosesAfter(1_000);
    }

    @Test
    void timeRunsOnlyOnceEveryRequestHasItsFinalAnswer() {
        receive(REQUEST + REQUEST);
        pass(HOUR_MILLIS);
        answer(HttpResponseStatus.OK);
        answer(HttpResponseStatus.CONTINUE);
        pass(HOUR_MILLIS);
        answer(HttpResponseStatus.OK);
        assertClosesAfter(15_000);
    }

    private void receive(String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, US_ASCII));
    }

    private void answer(HttpResponseStatus status) {
        channel.writeOutbound(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status));
    }

    private void pass(long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    private void assertClosesAfter(long millis) {
        pass(millis - 1);
        assertThat(channel.isOpen()).as("open just before the deadline").isTrue();
        pass(1);
        assertThat(channel.isOpen()).as("open at the deadline").isFalse();
    }
}
