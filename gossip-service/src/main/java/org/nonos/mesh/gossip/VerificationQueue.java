package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * What waits for a verdict, and what is asked for next.
 *
 * <p>Items that cost little are verified a few at a time, in the order of their lanes. Receipts are verified in batches:
 * those of this node and of peers that are trusted together, as many as have gathered while the verifiers were busy;
 * those of strangers in small batches of one stranger each, and never on the last free verifier. So a false proof of a
 * stranger breaks up no batch but its own.
 */
final class VerificationQueue {

    /** Batches of the trusted that go before a stranger's which waits: so that the many never starve the new. */
    private static final int PATIENCE_BATCHES = 8;

    /** Few enough that a full queue keeps several threads busy. */
    private static final int CHEAP_BATCH_ITEMS = 16;

    private static final ItemVerdict OVERDUE = new ItemVerdict.Undecided("verifier-timeout");

    private record Batch(List<TrackedItem> items, boolean costly, boolean ofStranger, Agenda.Alarm timeout) {}

    private final GossipLimits limits;
    private final Agenda agenda;
    private final VerdictHandler handler;
    private final WeightedLanes<TrackedItem> cheap = new WeightedLanes<>(1, _ -> 1);
    private final FairQueue trusted = new FairQueue();
    private final FairQueue strangers = new FairQueue();
    private final SlowProofs slow = new SlowProofs();
    private final Agenda.Alarm slowDue;
    private final Map<Long, Batch> running = new HashMap<>();
    private long batches;
    private int cheapRunning;
    private int trustedRunning;
    private int strangersRunning;
    private int trustedInARow;
    private boolean changed;

    VerificationQueue(GossipLimits limits, Agenda agenda, VerdictHandler handler) {
        this.handler = handler;
        this.limits = limits;
        this.agenda = agenda;
        this.slowDue = agenda.alarm((_, _) -> changed = true);
    }

    /** @param peer on whose word it is verified; empty for this node's own */
    void add(TrackedItem item, Optional<NodeId> peer, SourceClass standing) {
        changed = true;
        item.phase = TrackedItem.Phase.QUEUED;
        item.standing = standing;
        if (item.costUnits == 0 && !item.withProof) {
            cheap.add(item.lane(), item);
        } else if (item.slowProof) {
            slow.add(peer, item);
        } else {
            (standing == SourceClass.STRANGER ? strangers : trusted).add(peer, item);
        }
    }

    /** A queued receipt of a stranger that somebody better has brought as well need not wait behind that stranger's. */
    boolean raise(TrackedItem item, Optional<NodeId> peer, SourceClass standing) {
        if (item.costUnits == 0 || item.slowProof || item.standing != SourceClass.STRANGER) {
            return false;
        }
        add(item, peer, standing);
        return true;
    }

    /** At the end of a step, so that what came in one frame is verified in one batch. */
    void start(long now, Effects<GossipEffect> out) {
        if (!changed) {
            return;
        }
        changed = false;
        for (List<TrackedItem> batch = takeCheap(); !batch.isEmpty(); batch = takeCheap()) {
            ask(batch, false, false, now, out);
        }
        while (trustedRunning + strangersRunning < limits.verification().batches() && startBatch(now, out)) {
            // One more.
        }
    }

    private List<TrackedItem> takeCheap() {
        int most = Math.min(CHEAP_BATCH_ITEMS, limits.verifying() - cheapRunning);
        List<TrackedItem> batch = new ArrayList<>();
        while (batch.size() < most && !cheap.isEmpty()) {
            TrackedItem item = cheap.poll().orElseThrow();
            if (item.phase == TrackedItem.Phase.QUEUED) {
                item.phase = TrackedItem.Phase.VERIFYING;
                batch.add(item);
            }
        }
        return batch;
    }

    private boolean startBatch(long now, Effects<GossipEffect> out) {
        return trustedInARow >= PATIENCE_BATCHES
                ? startStrangers(now, out) || startTrusted(now, out)
                : startTrusted(now, out) || startStrangers(now, out);
    }

    private boolean startTrusted(long now, Effects<GossipEffect> out) {
        List<TrackedItem> batch = trusted.take(limits.verification().batchItems(), false);
        if (batch.isEmpty()) {
            return false;
        }
        trustedInARow++;
        ask(batch, true, false, now, out);
        return true;
    }

    private boolean startStrangers(long now, Effects<GossipEffect> out) {
        trustedInARow = 0;
        if (strangersRunning >= Math.max(1, limits.verification().batches() - 1)) {
            return false;
        }
        // Slow proofs have a limit of their own, so they can go first without starving anybody.
        List<TrackedItem> batch = slow.take(now);
        if (batch.isEmpty()) {
            batch = strangers.take(limits.verification().strangerBatchItems(), true);
        }
        if (batch.isEmpty()) {
            return false;
        }
        ask(batch, true, true, now, out);
        return true;
    }

    private void ask(List<TrackedItem> items, boolean costly, boolean ofStranger, long now, Effects<GossipEffect> out) {
        long number = ++batches;
        Batch batch = new Batch(
                items, costly, ofStranger, agenda.alarm((then, effects) -> finished(number, List.of(), then, effects)));
        batch.timeout.setBy(now + limits.verifyMillis());
        count(batch, 1);
        running.put(number, batch);
        List<GossipEffect.Verify.Task> tasks = new ArrayList<>(items.size());
        for (TrackedItem item : items) {
            tasks.add(new GossipEffect.Verify.Task(item.id, item.item, item.standing));
        }
        out.add(new GossipEffect.Verify(number, costly, tasks));
    }

    /** An item without a verdict is undecided; verdicts of a batch that is over are ignored. */
    void finished(long number, List<ItemVerdict> verdicts, long now, Effects<GossipEffect> out) {
        Batch batch = running.remove(number);
        if (batch == null) {
            return;
        }
        changed = true;
        batch.timeout.cancel();
        count(batch, -1);
        if (batch.items.getFirst().slowProof) {
            slowDue.setBy(slow.finished(now));
        }
        for (int i = 0; i < batch.items.size(); i++) {
            handler.decide(batch.items.get(i), i < verdicts.size() ? verdicts.get(i) : OVERDUE, now, out);
        }
    }

    private void count(Batch batch, int change) {
        if (!batch.costly) {
            cheapRunning += change * batch.items.size();
        } else if (batch.ofStranger) {
            strangersRunning += change;
        } else {
            trustedRunning += change;
        }
    }

    /** Items whose verdict is waited for. */
    int verifying() {
        return running.values().stream().mapToInt(batch -> batch.items.size()).sum();
    }
}
