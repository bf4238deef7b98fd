package org.nonos.mesh.gateway.service.link;

import io.netty.channel.Channel;
import org.nonos.mesh.gateway.link.BurstDetector;
import org.nonos.mesh.gateway.link.OverflowDetector;

/** Switches the TCP congestion control of one link as its two detectors advise. It runs on the link's event loop. */
final class CongestionControl {

    private final Channel channel;
    private final BurstDetector bursts;
    private final OverflowDetector overflows = new OverflowDetector();
    private boolean started;
    private volatile boolean lacksBbr;

    CongestionControl(Channel channel, long nowMillis) {
        this.channel = channel;
        this.bursts = new BurstDetector(nowMillis);
    }

    /** Asks for BBR. A link that stays within this machine is never started. */
    void start() {
        started = true;
        lacksBbr = !NativeSockets.requestBbr(channel);
        NativeSockets.sample(channel).ifPresent(overflows::reset);
    }

    void written(int bytes, boolean moreQueued, long nowMillis) {
        if (!started || lacksBbr) {
            return;
        }
        if (bursts.written(bytes, moreQueued, nowMillis)) {
            restart();
        } else if (overflows.written(bytes)) {
            NativeSockets.sample(channel)
                    .filter(sample -> overflows.sampled(sample, nowMillis))
                    .ifPresent(_ -> followOverflow());
        }
    }

    /** Is called for as long as the link holds cells back, and returns whether the algorithm has been restarted for them. */
    boolean heldBack(long nowMillis) {
        boolean due = started && !lacksBbr && bursts.heldBack(nowMillis);
        if (due) {
            restart();
        }
        return due;
    }

    private void restart() {
        lacksBbr = !NativeSockets.restartBbr(channel);
        NativeSockets.sample(channel).ifPresent(overflows::reset);
    }

    private void followOverflow() {
        if (overflows.isOverflowing()) {
            NativeSockets.requestLossBased(channel);
        } else {
            lacksBbr = !NativeSockets.requestBbr(channel);
        }
    }

    boolean lacksBbr() {
        return lacksBbr;
    }
}
