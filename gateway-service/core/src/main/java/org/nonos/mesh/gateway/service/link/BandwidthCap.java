package org.nonos.mesh.gateway.service.link;

import org.nonos.mesh.protocol.bound.TokenBucket;

/** One direction of all links together. Each link waits until its own bytes are paid for, so they take turns. For all threads. */
final class BandwidthCap {
    private final long bytesPerSecond;
    private final TokenBucket bucket;
    private volatile long heldUntilMillis = Long.MIN_VALUE;

    /** @param bytesPerSecond 0: no cap */
    BandwidthCap(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
        this.bucket = new TokenBucket((double) bytesPerSecond, (double) bytesPerSecond, LinkNode.steadyMillis());
    }

    /** Answers how many milliseconds the link is to wait. */
    long charge(int bytes) {
        if (bytesPerSecond == 0) {
            return 0;
        }
        synchronized (bucket) {
            long nowMillis = LinkNode.steadyMillis();
            long waitMillis = bucket.takeInDebt(bytes, nowMillis);
            if (waitMillis > 0) {
                heldUntilMillis = nowMillis + waitMillis;
            }
            return waitMillis;
        }
    }

    /** Whether it has held a link back within the last seconds. */
    boolean binds() {
        return heldUntilMillis > LinkNode.steadyMillis() - 5_000;
    }
}
