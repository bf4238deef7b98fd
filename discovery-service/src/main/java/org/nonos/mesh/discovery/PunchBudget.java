package org.nonos.mesh.discovery;

import java.util.HashMap;
import java.util.Map;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;

/**
 * How often this node dials where a mediator tells it to, so that a lying one gains next to nothing against a third host: six
 * times a minute in all, once for one mediator; for one node three times, then after ten minutes, doubling to a day.
 */
final class PunchBudget {

    private static final long MINUTE_MILLIS = 60_000;
    private static final int MOST_A_MINUTE = 6;
    private static final int FREE_TRIES = 3;
    private static final long PUNCH_MILLIS = 8_000;

    /** A Linux router remembers a failed attempt for two minutes, and may meanwhile refuse every new one between the same ports. */
    private static final long ROUTER_MEMORY_MILLIS = 130_000;

    private static final Backoff RESTS = new Backoff(10 * MINUTE_MILLIS, 1_440 * MINUTE_MILLIS);
    private static final int MOST_NODES = 1_024;

    private record Tries(int count, long notBeforeMillis) {}

    private final Map<NodeId, Long> lastByMediator = new HashMap<>();
    private final Map<NodeId, Tries> byNode = new BoundedMap<>(MOST_NODES);

    boolean allows(NodeId mediator, NodeId other, long nowMillis) {
        lastByMediator.values().removeIf(atMillis -> nowMillis - atMillis >= MINUTE_MILLIS);
        Tries tries = byNode.get(other);
        return lastByMediator.size() < MOST_A_MINUTE
                && !lastByMediator.containsKey(mediator)
                && (tries == null || nowMillis >= tries.notBeforeMillis());
    }

    void spend(NodeId mediator, NodeId other, long nowMillis) {
        lastByMediator.put(mediator, nowMillis);
        int count = byNode.getOrDefault(other, new Tries(0, 0)).count() + 1;
        long restMillis = switch (count) {
            case 1 -> PUNCH_MILLIS;
            case 2 -> ROUTER_MEMORY_MILLIS;
            default -> RESTS.pauseMillis(count - FREE_TRIES);
        };
        byNode.put(other, new Tries(count, nowMillis + restMillis));
    }

    void linked(NodeId other) {
        byNode.remove(other);
    }

    /** Behind another router everything may go otherwise. */
    void moved() {
        lastByMediator.clear();
        byNode.clear();
    }
}
