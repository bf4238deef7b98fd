package org.nonos.mesh.apps.releases.report;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneId;

/**
 * Asks the nodes that store a zone's reports. These are its mirrors and its directories.
 */
final class ReportRound {
    private static final long TIMEOUT_MILLIS = 20 * Intervals.SECOND;
    private static final long STRAGGLER_MILLIS = 2 * Intervals.SECOND;

    /** After this time, {@link #runInTurn} asks no further node. */
    private static final long IN_TURN_MILLIS = 2 * Intervals.MINUTE;

    /** Talks to one node, and returns its last reply. It goes on by itself if the round stops waiting. */
    @FunctionalInterface
    interface Exchange {
        Optional<ZoneReply> with(NodeId node);
    }

    private record Outcome(NodeId node, Optional<ZoneReply> reply) {}

    private final ZoneContext context;
    private final Exchange exchange;
    private final Mailbox<Outcome> outcomes;
    private final Map<NodeId, Optional<ZoneReply>> replies = new LinkedHashMap<>();
    private final Set<NodeId> awaited = new HashSet<>();

    ReportRound(ZoneContext context, Exchange exchange) {
        this.context = context;
        this.exchange = exchange;
        this.outcomes = context.executor().newMailbox();
    }

    /**
     * Returns the reply of each node that was asked.
     *
     * @param enough is given the nodes that have yet to answer, and says whether they get only two more seconds
     */
    Map<NodeId, Optional<ZoneReply>> run(
            ZoneRing ring, ZoneId zone, List<NodeId> mirrors, Predicate<Set<NodeId>> enough) {
        long endMillis = context.steadyMillis() + TIMEOUT_MILLIS;
        mirrors.forEach(this::ask);
        ring.directories(zone).forEach(this::ask);
        while (true) {
            if (enough.test(awaited)) {
                endMillis = Math.min(endMillis, context.steadyMillis() + STRAGGLER_MILLIS);
            }
            Optional<Outcome> next =
                    awaited.isEmpty() ? Optional.empty() : outcomes.take(endMillis - context.steadyMillis());
            if (next.isEmpty()) {
                return replies;
            }
            awaited.remove(next.get().node());
            replies.put(next.get().node(), next.get().reply());
        }
    }

    /**
     * Asks one node after the other, and returns the reply of each that was asked. On a slow line, several circuits at once would all time out.
     *
     * @param enough is asked before each node, and says whether the round is over
     */
    Map<NodeId, Optional<ZoneReply>> runInTurn(List<NodeId> nodes, BooleanSupplier enough) {
        long endMillis = context.steadyMillis() + IN_TURN_MILLIS;
        for (NodeId node : nodes) {
            if (!replies.containsKey(node) && !enough.getAsBoolean() && context.steadyMillis() < endMillis) {
                replies.put(node, exchange.with(node));
            }
        }
        return replies;
    }

    /** Returns the other nodes that have answered DONE so far. */
    List<NodeId> confirmed() {
        return replies.entrySet().stream()
                .filter(it ->
                        !it.getKey().equals(context.self()) && it.getValue().orElse(null) instanceof ZoneReply.Done)
                .map(Map.Entry::getKey)
                .toList();
    }

    private void ask(NodeId node) {
        if (!replies.containsKey(node)) {
            replies.put(node, Optional.empty());
            awaited.add(node);
            context.executor().execute(() -> outcomes.put(new Outcome(node, exchange.with(node))));
        }
    }
}
