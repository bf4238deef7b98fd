package org.nonos.mesh.gateway.service.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Counts the reads of a real socket. A busy machine can only merge reads, so the count does not depend on its speed. */
class BatchedReadsTest {

    private static final int RECORDS = 100;
    private static final int PACKETS_PER_RECORD = 12;
    private static final int PACKET_BYTES = 1_360;

    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger receivedBytes = new AtomicInteger();

    @Test
    void recordsThatTrickleInWakeTheReaderFarLessOftenThanTheirPacketsAndNoByteStaysBehind() throws Exception {
        assumeTrue(NativeSockets.tuneTcp(), "only Linux has a threshold for reads");
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NativeSockets.handlers());
        try (Socket sender = new Socket(InetAddress.getLoopbackAddress(), listen(loop))) {
            sender.setTcpNoDelay(true);
            trickle(sender.getOutputStream());

            TestNode.await("all bytes", () -> receivedBytes.get() == RECORDS * PACKETS_PER_RECORD * PACKET_BYTES);
            assertThat(reads.get()).isLessThanOrEqualTo(3 * RECORDS);
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        }
    }

    private static void trickle(OutputStream socket) throws IOException, InterruptedException {
        byte[] record = ByteBuffer.allocate(PACKETS_PER_RECORD * PACKET_BYTES)
                .put(new byte[] {23, 3, 3})
                .putShort((short) (PACKETS_PER_RECORD * PACKET_BYTES - 5))
                .array();
        for (int packet = 0; packet < RECORDS * PACKETS_PER_RECORD; packet++) {
            socket.write(record, packet % PACKETS_PER_RECORD * PACKET_BYTES, PACKET_BYTES);
            TimeUnit.MICROSECONDS.sleep(300);
        }
    }

    private int listen(EventLoopGroup loop) {
        Channel listener = new ServerBootstrap()
                .group(loop)
                .channel(NativeSockets.listener())
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        BatchedReads.widen(channel);
                        channel.pipeline().addLast(new BatchedReads(), new Counter());
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel();
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    private final class Counter extends SimpleChannelInboundHandler<ByteBuf> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            reads.incrementAndGet();
            receivedBytes.addAndGet(bytes.readableBytes());
        }
    }
}
