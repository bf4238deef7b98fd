package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.identity.NodeId;

/** One request to several nodes at once, always over circuits. What is unanswered when the caller stops waiting goes on by itself. */
final class ParallelRequest {

    /** While the line is slow, a wait lasts up to this many times as long. */
    private static final int SLOW_LINE_FACTOR = 4;

    record Outcome(NodeId node, Optional<ZoneReply> reply) {}

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final Isolation isolation;
    private final ZoneRequest request;
    private final long startMillis;
    private final Mailbox<Outcome> outcomes;
    private final Set<NodeId> asked = new HashSet<>();
    private final Set<NodeId> awaited = new HashSet<>();
    /** Holds the nodes that may be asked a second time. */
    private final Map<NodeId, Destination> askedOnce = new HashMap<>();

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
            if (asked.add(node)) {
                awaited.add(node);
                askedOnce.put(node, as.apply(node));
                send(node, as.apply(node));
            }
        }
    }

    private void send(NodeId node, Destination destination) {
        context.executor().execute(() -> outcomes.put(new Outcome(node, network.ask(destination, isolation, request))));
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
        Optional<Outcome> next = outcomes.take(dueMillis - context.steadyMillis());
        while (next.isEmpty() && network.isLineSlow() && context.steadyMillis() < latestMillis) {
            next = outcomes.take(Math.min(Intervals.SECOND, latestMillis - context.steadyMillis()));
        }
        Optional<NodeId> again = next.filter(it -> it.reply().isEmpty() && network.isLineSlow())
                .map(Outcome::node)
                .filter(askedOnce::containsKey);
        if (again.isPresent()) {
            // Circuits that share a slow line can all miss their deadline together.
            send(again.get(), Objects.requireNonNull(askedOnce.remove(again.get())));
            return next(timeoutMillis);
        }
        next.ifPresent(it -> awaited.remove(it.node()));
        return next;
    }
}
