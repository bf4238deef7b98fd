package org.nonos.mesh.gateway.link;

/**
 * Tells when a link keeps overflowing the queue of its line. BBR ignores loss, so several links that share a slow uplink
 * send up to a fifth of their packets twice. Loss counts only together with a long round trip, because a line that loses
 * packets at random is the very case that BBR is there for.
 */
public final class OverflowDetector {

    /** The kernel's figures are read once for this many written bytes. */
    static final int SAMPLE_BYTES = 64 * 1024;

    /** The overflow is over when the queue has been short for this long. */
    static final long CALM_MILLIS = 2_000;

    private static final double MAX_RETRANSMITTED_SHARE = 0.08;
    private static final long MIN_QUEUE_MICROS = 20_000;

    private long shortestRttMicros = Long.MAX_VALUE;
    private long retransmittedSegments;
    private long unsampledBytes;
    private long queuedAtMillis;
    private boolean overflowing;

    /** Holds what the kernel reports of a connection. The segments are counted since the connection began. */
    public record Sample(long rttMicros, long retransmittedSegments, long segmentBytes) {}

    /** Starts over after a pause, when the round trip has no queue in it. */
    public void reset(Sample sample) {
        overflowing = false;
        remember(sample);
    }

    /** Counts bytes that the socket has accepted, and returns whether a sample is due. */
    public boolean written(int bytes) {
        unsampledBytes += bytes;
        return unsampledBytes >= SAMPLE_BYTES;
    }

    /** Returns whether the sample has changed the result of {@link #isOverflowing}. */
    public boolean sampled(Sample sample, long nowMillis) {
        long resentBytes = (sample.retransmittedSegments() - retransmittedSegments) * sample.segmentBytes();
        boolean losing = resentBytes > MAX_RETRANSMITTED_SHARE * unsampledBytes;
        remember(sample);
        boolean queued = sample.rttMicros() - shortestRttMicros > Math.max(MIN_QUEUE_MICROS, shortestRttMicros / 2);
        if (queued) {
            queuedAtMillis = nowMillis;
        }
        boolean before = overflowing;
        overflowing = before ? nowMillis - queuedAtMillis < CALM_MILLIS : losing && queued;
        return overflowing != before;
    }

    private void remember(Sample sample) {
        shortestRttMicros = Math.min(shortestRttMicros, sample.rttMicros());
        retransmittedSegments = sample.retransmittedSegments();
        unsampledBytes = 0;
    }

    public boolean isOverflowing() {
        return overflowing;
    }
}
