package org.nonos.mesh.apps.hosting.service.site;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import reactor.netty.NettyPipeline;

/** Counts the requests to one site by the class of their status, and records nothing about a visitor or a path. */
public final class SiteMeters implements AutoCloseable {

    private static final int FIRST_CLASS = 2;
    private static final int LAST_CLASS = 5;

    private final MeterRegistry registry;
    private final List<Timer> requests;
    private final Counter sentBytes;

    public SiteMeters(MeterRegistry registry, String site) {
        this.registry = registry;
        this.requests = IntStream.rangeClosed(FIRST_CLASS, LAST_CLASS)
                .mapToObj(digit -> Timer.builder("mesh.gateway.site.requests")
                        .description(
                                "The time from a visitor's request until the end of its answer is queued for sending")
                        .tags("site", site, "status", digit + "xx")
                        .serviceLevelObjectives(
                                Duration.ofMillis(10),
                                Duration.ofMillis(100),
                                Duration.ofSeconds(1),
                                Duration.ofSeconds(10))
                        .register(registry))
                .toList();
        this.sentBytes = Counter.builder("mesh.gateway.site.sent")
                .baseUnit("bytes")
                .description("The bytes of the bodies that a site has sent")
                .tag("site", site)
                .register(registry);
    }

    /** Counts the requests of a new connection. Handlers that are added to its pipeline later lie behind this one. */
    void watch(Channel connection) {
        connection.pipeline().addBefore(NettyPipeline.HttpTrafficHandler, null, new Connection());
    }

    @Override
    public void close() {
        requests.forEach(registry::remove);
        registry.remove(sentBytes);
    }

    private final class Connection extends ChannelDuplexHandler {

        private final Deque<Long> askedAtNanos = new ArrayDeque<>();

        /** This is the first digit of the status that is being sent, or 0 between answers. */
        private int statusClass;

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest) {
                askedAtNanos.add(System.nanoTime());
            }
            context.fireChannelRead(message);
        }

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof HttpResponse head) {
                statusClass = head.status().code() / 100;
            }
            if (message instanceof ByteBufHolder piece) {
                sentBytes.increment(piece.content().readableBytes());
            } else if (message instanceof ByteBuf piece) {
                sentBytes.increment(piece.readableBytes());
            }
            if (CachedAnswers.endsAnswer(message)) {
                record();
            }
            context.write(message, promise);
        }

        /** An answer that has broken off counts with the status that the visitor has seen. */
        @Override
        public void channelInactive(ChannelHandlerContext context) {
            record();
            context.fireChannelInactive();
        }

        private void record() {
            if (statusClass >= FIRST_CLASS) {
                long nowNanos = System.nanoTime();
                requests.get(Math.min(statusClass, LAST_CLASS) - FIRST_CLASS)
                        .record(
                                nowNanos - Objects.requireNonNullElse(askedAtNanos.poll(), nowNanos),
                                TimeUnit.NANOSECONDS);
            }
            statusClass = 0;
        }
    }
}
