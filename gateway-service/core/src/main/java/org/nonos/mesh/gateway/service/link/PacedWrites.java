package org.nonos.mesh.gateway.service.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.link.WritePace;
import org.nonos.mesh.onion.cell.Cell;

/** Fits the TLS records of a link to the speed of its line, and reports writes that trickle. It belongs right behind TLS. */
final class PacedWrites extends ChannelOutboundHandlerAdapter {

    private static final int FULL_RECORD_BYTES = 16 * 1024;
    private static final int SMALL_RECORD_BYTES = FrameBytes.HEAD_BYTES + Cell.CELL_BYTES;

    /** A slow write lasts longer than the plane remembers a report, so the report is repeated meanwhile. */
    private static final long REPORT_MILLIS = 5_000;

    private final SslHandler tls;
    private final LongSupplier clock;
    private final WritePace pace = new WritePace();
    private int waiting;
    private boolean reporting;

    PacedWrites(SslHandler tls, LongSupplier clock) {
        this.tls = tls;
        this.clock = clock;
    }

    boolean isFast() {
        return pace.isFast(clock.getAsLong());
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (!(message instanceof ByteBuf buffer) || buffer.readableBytes() < Cell.CELL_BYTES) {
            context.write(message, promise);
            return;
        }
        int bytes = buffer.readableBytes();
        long begunAtMillis = clock.getAsLong();
        // A peer can use no part of a record before its end, so on a slow line a full one holds four cells back for
        // seconds.
        tls.setWrapDataSize(pace.isFast(begunAtMillis) ? FULL_RECORD_BYTES : SMALL_RECORD_BYTES);
        waiting++;
        context.write(message, promise.unvoid()).addListener(_ -> {
            long nowMillis = clock.getAsLong();
            waiting--;
            pace.written(bytes, nowMillis - begunAtMillis, nowMillis);
            if (pace.isSlow() && !reporting) {
                report(context);
            }
        });
    }

    private void report(ChannelHandlerContext context) {
        reporting = pace.isSlow() && context.channel().isActive() && (waiting > 0 || !reporting);
        if (reporting) {
            context.fireUserEventTriggered(Trickle.WRITES);
            context.executor().schedule(() -> report(context), REPORT_MILLIS, TimeUnit.MILLISECONDS);
        }
    }
}
