package org.nonos.mesh.gossip;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.gossip.GossipEffect.Count;
import org.nonos.mesh.gossip.GossipEffect.Counter;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.gossip.GossipFrameCodec;
import org.nonos.mesh.protocol.gossip.GossipItem;

/** Items that are to go out: in four lanes per peer, within a byte budget per link and one for all. */
final class Outboxes {

    private static final int BATCH_BYTES = 16 * 1024;

    private final GossipLimits limits;
    private final Announcements announcements;
    private final ByteBudget budget;
    private final Agenda.Alarm refilled;
    private final ArrayDeque<PeerState> waiting = new ArrayDeque<>();
    private long queuedBytes;
    private boolean due;
    private int shed;

    /** @param budget of all links */
    Outboxes(GossipLimits limits, Agenda agenda, ByteBudget budget, Announcements announcements) {
        this.limits = limits;
        this.announcements = announcements;
        this.budget = budget;
        this.refilled = agenda.alarm((_, _) -> due = true);
    }

    /** False when there is no room; lower lanes of the same peer give way first. */
    boolean queue(PeerState peer, TrackedItem item, boolean asked) {
        int lane = item.lane();
        if (peer.queue.bytes(lane) + item.bytes() > limits.queueBytesPerLane()) {
            shed++;
            return false;
        }
        for (int lower = WeightedLanes.LANES - 1;
                lower > lane && queuedBytes + item.bytes() > limits.queueBytes();
                lower--) {
            dropLane(peer, lower, item.bytes());
        }
        if (queuedBytes + item.bytes() > limits.queueBytes()) {
            shed++;
            return false;
        }
        peer.queue.add(lane, new PeerState.Outgoing(item, asked));
        queuedBytes += item.bytes();
        due = true;
        if (!peer.draining) {
            peer.draining = true;
            waiting.addLast(peer);
        }
        return true;
    }

    /** Sends what the budgets allow; each call begins with another peer, so that none is always last. */
    void drain(long now, Effects<GossipEffect> out) {
        if (!due) {
            return;
        }
        due = false;
        for (int left = waiting.size(); left > 0; left--) {
            PeerState peer = waiting.removeFirst();
            drain(peer, now, out);
            peer.draining = !peer.queue.isEmpty();
            if (peer.draining) {
                waiting.addLast(peer);
                refilled.setBy(now + Math.max(1, Math.max(peer.budget.waitMillis(now), budget.waitMillis(now))));
            }
        }
        if (!waiting.isEmpty()) {
            waiting.addLast(waiting.removeFirst());
        }
    }

    private void drain(PeerState peer, long now, Effects<GossipEffect> out) {
        List<GossipItem> batch = new ArrayList<>();
        int batchBytes = 0;
        while (peer.budget.open(now) && budget.open(now)) {
            Optional<PeerState.Outgoing> next = peer.queue.poll();
            if (next.isEmpty()) {
                break;
            }
            TrackedItem item = next.get().item();
            queuedBytes -= item.bytes();
            if (item.knownBy.get(peer.slot) && !next.get().asked()) {
                continue;
            }
            item.knownBy.set(peer.slot);
            peer.budget.spend(item.bytes(), now);
            budget.spend(item.bytes(), now);
            out.add(new Count(Counter.FORWARDED, item.item.kind(), 1));
            batch.add(item.item);
            batchBytes += item.bytes();
            if (batchBytes >= BATCH_BYTES || batch.size() == GossipFrameCodec.MAX_ITEMS) {
                out.add(new GossipEffect.Send(peer.id, new GossipFrame.Push(batch, 0)));
                batch = new ArrayList<>();
                batchBytes = 0;
            }
        }
        if (!batch.isEmpty()) {
            out.add(new GossipEffect.Send(peer.id, new GossipFrame.Push(batch, 0)));
        }
    }

    void drop(PeerState peer) {
        queuedBytes -= peer.queue.bytes();
        waiting.remove(peer);
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /** How many items found no room since the last call. */
    int takeShed() {
        int count = shed;
        shed = 0;
        return count;
    }

    private void dropLane(PeerState peer, int lane, int neededBytes) {
        while (queuedBytes + neededBytes > limits.queueBytes()) {
            Optional<PeerState.Outgoing> dropped = peer.queue.dropNewest(lane);
            if (dropped.isEmpty()) {
                return;
            }
            TrackedItem item = dropped.get().item();
            queuedBytes -= item.bytes();
            if (dropped.get().asked()) {
                item.knownBy.clear(peer.slot);
            }
            announcements.add(peer, item);
            shed++;
        }
    }
}
