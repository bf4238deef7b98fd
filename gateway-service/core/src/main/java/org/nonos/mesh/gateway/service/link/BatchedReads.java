package org.nonos.mesh.gateway.service.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.FixedRecvByteBufAllocator;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.link.ReadTurns;
import org.nonos.mesh.gateway.link.TrickleDetector;

/**
 * Tells the kernel to report a link's socket only when {@link ReadTurns} finds a read worthwhile. The handler holds no
 * bytes back, and belongs between the socket and TLS, from the first byte of the handshake on.
 */
final class BatchedReads extends ChannelInboundHandlerAdapter {

    /** Netty's own reads shrink to the size of recent ones, so a batch that follows a request would take several. */
    private static final int READ_BYTES = 64 * 1024;

    private final ReadTurns turns = new ReadTurns();
    private final TrickleDetector trickles = new TrickleDetector();
    private @Nullable Future<?> turn;
    private int threshold = 1;

    /** Gives the channel large read buffers. Netty takes this setting only before the socket's first read. */
    static void widen(Channel channel) {
        channel.config().setRecvByteBufAllocator(new FixedRecvByteBufAllocator(READ_BYTES));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            int start = bytes.readerIndex();
            turns.read(offset -> bytes.getUnsignedByte(start + offset), bytes.readableBytes(), nowMicros());
            if (trickles.read(bytes.readableBytes(), turns.isWithinRecord(), nowMicros() / 1_000)) {
                context.fireUserEventTriggered(Trickle.READS);
            }
        }
        context.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        cancelTurn();
        long turnMicros = turns.turnMicros();
        if (turnMicros > 0) {
            turn = context.executor()
                    .schedule(() -> await(context, turns.neededBytes()), turnMicros, TimeUnit.MICROSECONDS);
        }
        await(context, turnMicros > 0 ? ReadTurns.BATCH_BYTES : turns.neededBytes());
        context.fireChannelReadComplete();
    }

    /** Sets how many bytes the next read waits for. If the socket already holds that many, Linux reports it at once. */
    private void await(ChannelHandlerContext context, int bytes) {
        if (bytes != threshold) {
            threshold = bytes;
            NativeSockets.reportFrom(context.channel(), bytes);
        }
    }

    private void cancelTurn() {
        if (turn != null) {
            turn.cancel(false);
            turn = null;
        }
    }

    private static long nowMicros() {
        return System.nanoTime() / 1_000;
    }
}
