package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Sends one request to several nodes, always over circuits. When the caller stops waiting, the requests that were sent go on by themselves,
 * and those that a slow line has held back are dropped.
 */
final class ParallelRequest {

    /** While the line is slow, a wait lasts up to this many times as long. */
    private static final int SLOW_LINE_FACTOR = 4;

    /** A slow line carries this many requests at a time. More would make every answer late, and a retry would queue behind them. */
    private static final int MAX_OPEN_ON_SLOW_LINE = 2;

    record Outcome(NodeId node, Optional<ZoneReply> reply) {}

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final Isolation isolation;
    private final ZoneRequest request;
    private final long startMillis;
    private final Mailbox<Outcome> outcomes;
    private final Map<NodeId, Destination> asked = new HashMap<>();
    private final Set<NodeId> awaited = new HashSet<>();
    private final Set<NodeId> repeated = new HashSet<>();

    /** Holds the awaited nodes whose request a slow line still holds back. */
    private final Queue<NodeId> unsent = new ArrayDeque<>();

    private long endMillis = Long.MAX_VALUE;

    ParallelRequest(ZoneContext context, ZoneNetwork network, Isolation isolation, ZoneRequest request) {
        this.context = context;
        this.network = network;
        this.outcomes = context.executor().newMailbox();
        this.isolation = isolation.directTo(Set.of());
        this.request = request;
        this.startMillis = context.steadyMillis();
    }

    /** Each node is asked once, or twice if the line is slow and the first attempt brings no reply. */
    void ask(Collection<NodeId> nodes, Function<NodeId, Destination> as) {
        for (NodeId node : nodes) {
            if (asked.putIfAbsent(node, as.apply(node)) == null) {
                awaited.add(node);
                unsent.add(node);
            }
        }
        sendUnsent();
    }

    private void sendUnsent() {
        boolean slow = network.isOwnLineSlow();
        // This node's own answer confirms nothing, and crosses its line twice.
        if (slow && unsent.remove(context.self())) {
            unsent.add(context.self());
        }
        while (!unsent.isEmpty() && (!slow || awaited.size() - unsent.size() < MAX_OPEN_ON_SLOW_LINE)) {
            NodeId node = unsent.remove();
            Destination destination = Objects.requireNonNull(asked.get(node));
            context.executor()
                    .execute(() -> outcomes.put(new Outcome(node, network.ask(destination, isolation, request))));
        }
    }

    /** Waiting ends at the latest so long after the start. */
    void endAfter(long millis) {
        endMillis = Math.min(endMillis, startMillis + millis);
    }

    /** Likewise, from now. */
    void endIn(long millis) {
        endMillis = Math.min(endMillis, context.steadyMillis() + millis);
    }

    boolean awaitsAny(Collection<NodeId> nodes) {
        return !Collections.disjoint(awaited, nodes);
    }

    /** Empty once all have ended, or so much time has passed since the start. */
    Optional<Outcome> next(long timeoutMillis) {
        if (awaited.isEmpty()) {
            return Optional.empty();
        }
        long dueMillis = Math.min(endMillis, startMillis + timeoutMillis);
        long latestMillis = startMillis + SLOW_LINE_FACTOR * (dueMillis - startMillis);
        Optional<Outcome> next = take(dueMillis);
        while (next.isEmpty() && network.isOwnLineSlow() && context.steadyMillis() < latestMillis) {
            next = take(Math.min(context.steadyMillis() + Intervals.SECOND, latestMillis));
        }
        if (next.isPresent()
                && next.get().reply().isEmpty()
                && network.isOwnLineSlow()
                && repeated.add(next.get().node())) {
            // Circuits that share a slow line can all miss their deadline together.
            unsent.add(next.get().node());
            return next(timeoutMillis);
        }
        next.ifPresent(it -> awaited.remove(it.node()));
        return next;
    }

    /** While requests are held back, each second shows whether the line has become fast. */
    private Optional<Outcome> take(long untilMillis) {
        while (context.steadyMillis() < untilMillis) {
            sendUnsent();
            if (unsent.isEmpty()) {
                break;
            }
            Optional<Outcome> next = outcomes.take(Math.min(Intervals.SECOND, untilMillis - context.steadyMillis()));
            if (next.isPresent()) {
                return next;
            }
        }
        return outcomes.take(untilMillis - context.steadyMillis());
    }
}
