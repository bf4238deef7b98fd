package org.nonos.mesh.gateway.service.web;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.netty.NettyPipeline;
import reactor.netty.http.server.HttpServerRequest;

/**
 * What is published may come from a pipe whose writer pauses longer than {@link AdminServer#READ_TIMEOUT}: a dump waits
 * for its database, an archive for a slow disk. Nor is the client to blame while the state layer takes nothing.
 */
public final class SlowUploads {

    static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private SlowUploads() {}

    /** For a request that has shown the token, before its body is read. */
    public static void allow(ServerHttpRequest request) {
        HttpServerRequest http = ServerHttpRequestDecorator.getNativeRequest(request);
        http.withConnection(connection -> {
            ChannelPipeline pipeline = connection.channel().pipeline();
            if (pipeline.get(NettyPipeline.ReadTimeoutHandler) != null) {
                pipeline.replace(
                        NettyPipeline.ReadTimeoutHandler,
                        NettyPipeline.ReadTimeoutHandler,
                        new ReadTimeoutHandler(LONGEST_PAUSE.toSeconds(), TimeUnit.SECONDS));
            }
        });
    }
}
