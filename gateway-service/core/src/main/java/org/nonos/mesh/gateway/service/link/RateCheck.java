package org.nonos.mesh.gateway.service.link;

import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.gateway.link.RateProbe;
import org.nonos.mesh.protocol.layer.Frame;

/**
 * Times one burst for the doctor. The result is not published, because an operator asks for it just when the line is busy. It lives on
 * the link's event loop.
 */
final class RateCheck {
    private static final long MAX_MILLIS = 8_000;

    private final RateProbe probe = new RateProbe();
    private final CompletableFuture<Integer> rate;
    private final long begunAtMillis;
    private long bytes;

    /** @param rate gets the bytes a second, or 0 if the peer sends no burst */
    RateCheck(CompletableFuture<Integer> rate, long nowMillis) {
        this.rate = rate;
        this.begunAtMillis = nowMillis;
    }

    /** Returns the request for the burst. A burst that is too slow to end in time is judged by what has arrived. */
    Frame begin(EventLoop loop, long firstFrameMillis) {
        loop.schedule(() -> bytes == 0 && rate.complete(0), firstFrameMillis, TimeUnit.MILLISECONDS);
        loop.schedule(() -> rate.complete((int) (bytes * 1_000 / MAX_MILLIS)), MAX_MILLIS, TimeUnit.MILLISECONDS);
        return probe.ask(begunAtMillis);
    }

    void arrived(byte[] payload, long nowMillis) {
        bytes += payload.length;
        if (probe.arrived(payload, nowMillis).isPresent()) {
            rate.complete(probe.peerRate());
        }
    }

    /** Returns whether frames of this burst may still be on their way. */
    boolean isRecent(long nowMillis) {
        return nowMillis - begunAtMillis < RateProbe.MEMBER_GAP_MILLIS;
    }
}
