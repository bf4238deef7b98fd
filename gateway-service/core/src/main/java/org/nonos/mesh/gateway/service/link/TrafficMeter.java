package org.nonos.mesh.gateway.service.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the bytes of sockets as a provider does: with an estimate for packet headers and acknowledgements. It belongs next to the
 * socket, below TLS, and one instance serves all connections.
 */
@ChannelHandler.Sharable
public final class TrafficMeter extends ChannelDuplexHandler {

    /** These sizes are those of IPv6 over Ethernet with TCP timestamps, so the estimate is a little high for IPv4. */
    private static final int SEGMENT_BYTES = 1_428;

    private static final int HEADER_BYTES = 86;

    private final AtomicLong sentBytes = new AtomicLong();
    private final AtomicLong receivedBytes = new AtomicLong();

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        count(message, receivedBytes, sentBytes);
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        count(message, sentBytes, receivedBytes);
        context.write(message, promise);
    }

    private static void count(Object message, AtomicLong data, AtomicLong acknowledgements) {
        if (message instanceof ByteBuf buffer) {
            long segments = Math.ceilDiv(buffer.readableBytes(), SEGMENT_BYTES);
            data.addAndGet(buffer.readableBytes() + segments * HEADER_BYTES);
            acknowledgements.addAndGet(Math.ceilDiv(segments, 2) * HEADER_BYTES);
        }
    }

    /** Returns the bytes that were sent since the last call. */
    public long takeSentBytes() {
        return sentBytes.getAndSet(0);
    }

    /** Returns the bytes that were received since the last call. */
    public long takeReceivedBytes() {
        return receivedBytes.getAndSet(0);
    }
}
