package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.retry.Backoff;

/**
 * How often this node dials where a mediator tells it to, so that a lying one gains next to nothing against a third host: six
 * times a minute in all, once for one mediator; for one node three times, then after ten minutes, doubling to a day.
 *
 * <p>A former peer does not count against its mediator, because a fleet has only one, and must get all of its links back after an
 * outage. A liar gains nothing by that, since each node that it has linked with this one could be a further mediator.
 */
final class PunchBudget {

    private static final long MINUTE_MILLIS = 60_000;
    private static final int MOST_A_MINUTE = 6;
    private static final int FREE_TRIES = 3;
    private static final int QUICK_TRIES_OF_FORMER_PEER = 3;
    private static final long PUNCH_MILLIS = 8_000;

    /** A Linux router remembers a failed attempt for two minutes, and may meanwhile refuse every new one between the same ports. */
    private static final long ROUTER_MEMORY_MILLIS = 130_000;

    private static final Backoff RESTS = new Backoff(10 * MINUTE_MILLIS, 1_440 * MINUTE_MILLIS);
    private static final int MOST_NODES = 1_024;

    private record Tries(int count, long notBeforeMillis) {}

    private record Spent(NodeId mediator, NodeId other, boolean former, long atMillis) {}

    private final Predicate<NodeId> formerPeer;
    private final List<Spent> lastMinute = new ArrayList<>();
    private final Map<NodeId, Tries> byNode = new BoundedMap<>(MOST_NODES);

    PunchBudget(Predicate<NodeId> formerPeer) {
        this.formerPeer = formerPeer;
    }

    boolean allows(NodeId mediator, NodeId other, long nowMillis) {
        lastMinute.removeIf(spent -> nowMillis - spent.atMillis() >= MINUTE_MILLIS);
        Tries tries = byNode.get(other);
        return lastMinute.size() < MOST_A_MINUTE
                && (formerPeer.test(other)
                        || lastMinute.stream()
                                .noneMatch(it -> !it.former() && it.mediator().equals(mediator)))
                && (tries == null || nowMillis >= tries.notBeforeMillis());
    }

    void spend(NodeId mediator, NodeId other, long nowMillis) {
        boolean former = formerPeer.test(other);
        lastMinute.add(new Spent(mediator, other, former, nowMillis));
        int count = byNode.getOrDefault(other, new Tries(0, 0)).count() + 1;
        byNode.put(other, new Tries(count, nowMillis + restMillis(count, former)));
    }

    /** The quick tries are few, because each failure makes the routers remember it anew. */
    private static long restMillis(int count, boolean former) {
        int quickTries = former ? QUICK_TRIES_OF_FORMER_PEER : 1;
        if (count <= quickTries) {
            return PUNCH_MILLIS;
        }
        return count == quickTries + 1 ? ROUTER_MEMORY_MILLIS : RESTS.pauseMillis(former ? 0 : count - FREE_TRIES);
    }

    boolean isUnderWay(NodeId other, long nowMillis) {
        return lastMinute.stream().anyMatch(it -> it.other().equals(other) && nowMillis - it.atMillis() < PUNCH_MILLIS);
    }

    /** The earlier attempts with this node no longer count. */
    void forgive(NodeId other) {
        byNode.remove(other);
    }

    /** An outage has ended. The limit of a minute stays, because a peer can fake that by closing its link. */
    void forgiveAll() {
        byNode.clear();
    }

    /** Behind another router everything may go otherwise. */
    void moved() {
        lastMinute.clear();
        byNode.clear();
    }
}
