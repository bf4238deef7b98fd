package org.nonos.mesh.apps.sharing.zone;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Says when each zone is visited next. A zone has at most one visit at a time. */
public final class Schedule {
    /** As the result of a visit: there is no next one. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_WORKERS = 16;
    private static final long FIRST_RETRY_MILLIS = 15 * Intervals.SECOND;

    private final ZoneContext context;
    private final Map<Bytes32, Long> dueMillis = new HashMap<>();
    private final Map<Bytes32, Long> backoffMillis = new HashMap<>();
    private final Set<Bytes32> running = new HashSet<>();

    public Schedule(ZoneContext context) {
        this.context = context;
        context.repairs().subscribe(this::retryFailed);
    }

    /** Each further zone adds a second, so that the visits are spread out. */
    private synchronized void retryFailed() {
        List<Bytes32> failed = List.copyOf(backoffMillis.keySet());
        failed.forEach(zone -> retryIn(zone, context.jitter((failed.size() + 2) * Intervals.SECOND)));
    }

    /** An earlier visit stays. */
    public synchronized void wake(Bytes32 zone, long delayMillis) {
        dueMillis.merge(zone, context.steadyMillis() + delayMillis, Math::min);
    }

    /** Brings the next visit forward, and lets the pauses after further failures start short again. */
    public synchronized void retryIn(Bytes32 zone, long delayMillis) {
        backoffMillis.remove(zone);
        wake(zone, delayMillis);
    }

    /** About the usual delay after a success; after failures, one that doubles up to that. */
    public synchronized long delayAfter(Bytes32 zone, boolean success, long usualMillis) {
        if (success) {
            backoffMillis.remove(zone);
            return context.jitter(usualMillis);
        }
        return context.jitter(
                backoffMillis.merge(zone, FIRST_RETRY_MILLIS, (last, _) -> Math.min(2 * last, usualMillis)));
    }

    /** @param visit returns the delay until the next one */
    public void runDue(ToLongFunction<Bytes32> visit) {
        for (Optional<Bytes32> due = takeDue(); due.isPresent(); due = takeDue()) {
            Bytes32 zone = due.get();
            context.executor().execute(() -> {
                long delayMillis = Intervals.MINUTE;
                try {
                    delayMillis = visit.applyAsLong(zone);
                } finally {
                    finish(zone, delayMillis);
                }
            });
        }
    }

    private synchronized Optional<Bytes32> takeDue() {
        long now = context.steadyMillis();
        Optional<Bytes32> due = running.size() >= MAX_WORKERS
                ? Optional.empty()
                : dueMillis.entrySet().stream()
                        .filter(it -> it.getValue() <= now && !running.contains(it.getKey()))
                        .min(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey);
        due.ifPresent(zone -> {
            dueMillis.remove(zone);
            running.add(zone);
        });
        return due;
    }

    private synchronized void finish(Bytes32 zone, long delayMillis) {
        running.remove(zone);
        if (delayMillis == NEVER) {
            backoffMillis.remove(zone);
        } else {
            wake(zone, Math.max(Intervals.SECOND, delayMillis));
        }
    }
}
