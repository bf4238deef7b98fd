package org.nonos.mesh.state.reconcile;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.state.api.StateEffect;

/**
 * Has the replies of one reconciliation verified beside the core, as the peer's allowance permits. At first only one reply is verified at a
 * time, and each verdict admits one more, so a liar wastes no more replies than it has answered honestly. The {@link RequestWindow} bounds
 * the queue.
 */
final class ReplyQueue {

    private static final int MAX_VERIFYING = 16;

    private final NodeId peer;
    private final Reconciliation.Parts parts;
    private final Deque<UnverifiedReply> waiting = new ArrayDeque<>();
    private final Map<Integer, Verifying> verifying = new HashMap<>();
    private int atOnce = 1;
    private boolean droppedReceipts;

    /** @param resets how often the declined records had been forgotten when the verification began */
    record Verifying(UnverifiedReply reply, long sinceMillis, long resets) {}

    ReplyQueue(NodeId peer, Reconciliation.Parts parts) {
        this.peer = peer;
        this.parts = parts;
    }

    void add(UnverifiedReply reply) {
        waiting.add(reply);
    }

    void dispatch(long session, long nowMillis, Effects<StateEffect> out) {
        while (!waiting.isEmpty() && verifying.size() < atOnce) {
            long waitMillis = waiting.element().receipts().isEmpty()
                    ? 0
                    : parts.allowance().waitMillis(peer, nowMillis);
            boolean tooLong = waitMillis > parts.timing().replyMillis();
            if (waitMillis > 0 && !tooLong) {
                return;
            }
            droppedReceipts |= tooLong;
            UnverifiedReply reply = tooLong ? waiting.remove().withoutReceipts() : waiting.remove();
            parts.allowance().charge(peer, reply.receipts(), nowMillis);
            verifying.put(
                    reply.request().request(),
                    new Verifying(reply, nowMillis, parts.intake().declined().resets()));
            var receiptCheck = parts.intake().receiptCheck();
            out.add(new StateEffect.Verify(() -> reply.verify(session, receiptCheck)));
        }
    }

    @Nullable
    Verifying take(int request) {
        atOnce = Math.min(MAX_VERIFYING, atOnce + 1);
        return verifying.remove(request);
    }

    /** Returns whether receipts were left to a later reconciliation, because the peer owed too much. */
    boolean hasDroppedReceipts() {
        return droppedReceipts;
    }

    boolean awaitsVerdictSince(long millis) {
        return verifying.values().stream().anyMatch(it -> it.sinceMillis() < millis);
    }
}
