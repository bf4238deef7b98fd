package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.NodeId;

/** Which linked peer is spoken to when: those planned by name, and in a large mesh one drawn at random each round. */
final class PeerSchedule {

    private final Pace pace;
    private final RandomGenerator random;
    private final Map<NodeId, Long> dueAtMillis = new TreeMap<>();
    private long earliestMillis = Long.MAX_VALUE;
    private long roundAtMillis = Long.MAX_VALUE;

    PeerSchedule(Pace pace, RandomGenerator random) {
        this.pace = pace;
        this.random = random;
    }

    void linkUp(NodeId peer, long nowMillis) {
        if (dueAtMillis.isEmpty()) {
            roundAtMillis = nowMillis;
        }
        dueAtMillis.put(peer, Long.MAX_VALUE);
    }

    void linkDown(NodeId peer) {
        dueAtMillis.remove(peer);
    }

    void clear() {
        dueAtMillis.clear();
    }

    /** Of two plans for one peer the earlier holds. */
    void plan(NodeId peer, long atMillis) {
        dueAtMillis.computeIfPresent(peer, (id, planned) -> Math.min(planned, atMillis));
        earliestMillis = Math.min(earliestMillis, atMillis);
    }

    /** Spread over a second, so that a node that starts with many links does not speak to all of them at once. */
    void planSoon(NodeId peer, long nowMillis) {
        plan(peer, nowMillis + random.nextLong(1_000));
    }

    long nextMillis() {
        return dueAtMillis.isEmpty() ? Long.MAX_VALUE : Math.min(earliestMillis, roundAtMillis);
    }

    /** Those whose turn it is; their plans are used up. */
    List<NodeId> takeDue(long nowMillis) {
        if (nowMillis < nextMillis()) {
            return List.of();
        }
        if (nowMillis >= roundAtMillis) {
            round(nowMillis);
        }
        List<NodeId> due = new ArrayList<>();
        earliestMillis = Long.MAX_VALUE;
        for (Map.Entry<NodeId, Long> entry : dueAtMillis.entrySet()) {
            if (entry.getValue() <= nowMillis) {
                due.add(entry.getKey());
                entry.setValue(Long.MAX_VALUE);
            }
            earliestMillis = Math.min(earliestMillis, entry.getValue());
        }
        return List.copyOf(due);
    }

    private void round(long nowMillis) {
        roundAtMillis = nowMillis + Pace.jittered(pace.roundMillis(), random);
        if (pace.isSmall()) {
            // Each peer has a plan, unless the mesh has just shrunk.
            dueAtMillis.replaceAll((peer, planned) -> planned == Long.MAX_VALUE ? nowMillis : planned);
        } else {
            plan(List.copyOf(dueAtMillis.keySet()).get(random.nextInt(dueAtMillis.size())), nowMillis);
        }
    }
}
