package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Holds those who wait at this node for a zone's next version or report. Each holds a stream, so most streams are left to others. */
final class HeadWaiters {
    static final int MAX_WAITERS = 48;

    /** Below the 30 s after which a silent stream ends. */
    static final long WAIT_MILLIS = 25 * Intervals.SECOND;

    private final ZoneContext context;
    private final int maxWaiters;
    private final long waitMillis;
    private final Map<Mailbox<Bytes32>, Bytes32> waiting = new HashMap<>();

    HeadWaiters(ZoneContext context) {
        this(context, MAX_WAITERS, WAIT_MILLIS);
    }

    HeadWaiters(ZoneContext context, int maxWaiters, long waitMillis) {
        this.maxWaiters = maxWaiters;
        this.waitMillis = waitMillis;
        this.context = context;
    }

    ZoneReply await(Bytes32 zone, BooleanSupplier hasNews) {
        Mailbox<Bytes32> signals = context.executor().newMailbox();
        long endMillis = context.steadyMillis() + waitMillis;
        try {
            while (subscribe(signals, zone)) {
                if (hasNews.getAsBoolean()) {
                    return new ZoneReply.Done();
                }
                long leftMillis = endMillis - context.steadyMillis();
                if (leftMillis <= 0 || signals.take(leftMillis).isEmpty()) {
                    return ZoneReply.Refusal.OUTDATED;
                }
            }
            return ZoneReply.Refusal.BUSY;
        } finally {
            synchronized (this) {
                waiting.remove(signals);
            }
        }
    }

    private synchronized boolean subscribe(Mailbox<Bytes32> signals, Bytes32 zone) {
        return waiting.size() < maxWaiters && waiting.put(signals, zone) == null;
    }

    /** A waiter gets one signal for each subscription, so none pile up. */
    synchronized void wake(Bytes32 zone) {
        waiting.forEach((signals, awaited) -> {
            if (awaited.equals(zone)) {
                signals.put(zone);
            }
        });
        waiting.values().removeIf(zone::equals);
    }
}
