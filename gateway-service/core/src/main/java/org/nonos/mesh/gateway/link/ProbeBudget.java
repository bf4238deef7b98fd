package org.nonos.mesh.gateway.link;

import org.nonos.mesh.protocol.bound.TokenBucket;

/** How many rate probes a node receives, and how many it sends: eight each at first, then two a day. Members get 32 more, and then one an hour. Thread-safe. */
public final class ProbeBudget {

    /** Bursts that overlap would share the line. */
    public static final long GAP_MILLIS = 2_000;

    private static final long SLOW_LINE_PAUSE_MILLIS = 600_000;
    private static final int AT_FIRST = 8;
    private static final double PER_SECOND = 2.0 / 86_400;

    private final TokenBucket received = new TokenBucket(PER_SECOND, AT_FIRST, 0);
    private final TokenBucket sent = new TokenBucket(PER_SECOND, AT_FIRST, 0);
    private final TokenBucket sentToMembers = new TokenBucket(1.0 / 3_600, 32, 0);
    private long askAtMillis = Long.MIN_VALUE;
    private long nextBurstMillis = Long.MAX_VALUE;

    /** Until then no burst is sent. */
    public synchronized void open() {
        nextBurstMillis = Long.MIN_VALUE;
    }

    public synchronized boolean isOpen() {
        return nextBurstMillis != Long.MAX_VALUE;
    }

    public synchronized boolean mayAsk(long nowMillis) {
        return nowMillis >= askAtMillis && received.has(nowMillis);
    }

    /** A burst fills a line of 64 kbit/s for a quarter of a minute, so a node that reads such a line asks for none for a while. */
    public synchronized void lineWasSlow(long nowMillis) {
        askAtMillis = nowMillis + SLOW_LINE_PAUSE_MILLIS;
    }

    public synchronized void received(long nowMillis) {
        received.takeInDebt(1, nowMillis);
    }

    synchronized boolean takeBurst(long nowMillis) {
        return take(sent, nowMillis);
    }

    synchronized boolean takeMemberBurst(long nowMillis) {
        return take(sentToMembers, nowMillis);
    }

    private boolean take(TokenBucket bursts, long nowMillis) {
        if (nowMillis < nextBurstMillis || !bursts.take(nowMillis)) {
            return false;
        }
        nextBurstMillis = nowMillis + GAP_MILLIS;
        return true;
    }
}
