package org.nonos.mesh.gateway.service.link;

import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.link.ProbeBudget;
import org.nonos.mesh.gateway.link.RateProbe;
import org.nonos.mesh.protocol.layer.Frame;

/**
 * Times one burst for the doctor. The result is not published, because an operator asks for it just when the line is busy. It lives on
 * the link's event loop.
 */
final class RateCheck {
    static final long MAX_MILLIS = 8_000;

    private final RateProbe probe = new RateProbe();
    private final CompletableFuture<Integer> rate;
    private final long begunAtMillis;
    private long bytes;

    /** @param rate gets the bytes a second, or 0 if the peer sends no burst */
    RateCheck(CompletableFuture<Integer> rate, long nowMillis) {
        this.rate = rate;
        this.begunAtMillis = nowMillis;
    }

    /**
     * Asks for the burst, and asks once more if none comes, because a peer ignores requests just after its burst to another node. A burst
     * that is too slow to end in time is judged by what has arrived.
     */
    void begin(EventLoop loop, long roundTripMillis, Consumer<Frame> send) {
        long firstFrameMillis = ProbeBudget.GAP_MILLIS + 2 * roundTripMillis;
        Runnable ask = () -> {
            if (bytes == 0) {
                send.accept(probe.ask(begunAtMillis));
            }
        };
        ask.run();
        loop.schedule(ask, firstFrameMillis, TimeUnit.MILLISECONDS);
        loop.schedule(() -> bytes == 0 && rate.complete(0), 2 * firstFrameMillis, TimeUnit.MILLISECONDS);
        loop.schedule(() -> rate.complete((int) (bytes * 1_000 / MAX_MILLIS)), MAX_MILLIS, TimeUnit.MILLISECONDS);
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
