package org.nonos.mesh.routing;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.RollLine;

/** The lines that one source wants checked. A failed check costs the source a credit, and a passed one earns it one. */
final class CheckQueue {
    static final int MAX_CREDITS = 16;
    static final long CREDIT_MILLIS = 60_000;

    private final Map<NodeId, RollLine> lines = new LinkedHashMap<>();
    private final long backoffMillis;

    /** Credits accrue from this time on. */
    private long spentUntilMillis = Long.MIN_VALUE / 2;

    /** @param backoffMillis for how long an address group is left alone after a check for this kind of source has failed there */
    CheckQueue(long backoffMillis) {
        this.backoffMillis = backoffMillis;
    }

    long backoffMillis() {
        return backoffMillis;
    }

    int size() {
        return lines.size();
    }

    void offer(RollLine line, int limit) {
        if (lines.size() < limit) {
            lines.put(line.node(), line);
        }
    }

    void clear() {
        lines.clear();
    }

    /** The first line that is wanted and ready; it costs a credit. Unwanted lines before it are dropped. */
    Optional<RollLine> take(Predicate<RollLine> wanted, Predicate<RollLine> ready, long steadyMillis) {
        long spent = Math.max(spentUntilMillis, steadyMillis - MAX_CREDITS * CREDIT_MILLIS) + CREDIT_MILLIS;
        for (Iterator<RollLine> all = lines.values().iterator(); spent <= steadyMillis && all.hasNext(); ) {
            RollLine line = all.next();
            if (!wanted.test(line)) {
                all.remove();
            } else if (ready.test(line)) {
                all.remove();
                spentUntilMillis = spent;
                return Optional.of(line);
            }
        }
        return Optional.empty();
    }

    void passed() {
        spentUntilMillis -= 2 * CREDIT_MILLIS;
    }
}
