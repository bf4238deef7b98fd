package org.nonos.mesh.apps.releases.signal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;

/** Brings a signal into gossip at other nodes, so that this node's peers do not see who has made it. */
public record SignalSender(
        ZoneContext context, ZoneNetwork network, HolderClient client, SignalInbox inbox, ProofCycles cycles) {

    private static final long LIFE_MILLIS = 15 * Intervals.MINUTE;
    private static final int NODES_PER_ROUND = 3;
    private static final int ROUNDS = 4;
    private static final long ROUND_MILLIS = 2 * Intervals.SECOND;
    private static final long FIRST_REPEAT_MILLIS = 10 * Intervals.SECOND;

    /** Returns the last cycle of a signal that is made now. */
    long untilCycle() {
        return cycles.cycleAt(context.nowMillis() + LIFE_MILLIS);
    }

    /** Blocks for up to eight seconds, and returns whether the signal has left. It is repeated until gossip brings it back. */
    boolean send(Holder signal) {
        if (network.isOffline()) {
            return false;
        }
        repeatUnlessHeard(signal, FIRST_REPEAT_MILLIS);
        return handOver(signal);
    }

    /** Does the same for a signal whose sender replaces it with a new one if nobody reacts. */
    void sendOnce(Holder signal) {
        if (!network.isOffline()) {
            handOver(signal);
        }
    }

    /** A node can take a signal and keep it to itself. */
    private void repeatUnlessHeard(Holder signal, long pauseMillis) {
        context.executor().afterMillis(pauseMillis, () -> {
            if (!inbox.contains(signal) && pauseMillis < LIFE_MILLIS / 2) {
                repeatUnlessHeard(signal, 2 * pauseMillis);
                context.executor().execute(() -> handOver(signal));
            }
        });
    }

    private boolean handOver(Holder signal) {
        ZoneRing ring = network.ring();
        List<NodeId> nodes = new ArrayList<>(ring.networks().keySet());
        nodes.remove(context.self());
        Collections.shuffle(nodes, context.random());
        // A mesh without full paths may have no other directory, and its circuits do not hide their origin anyway.
        return offer(signal, nodes.iterator()) || (ring.isSmall() && client.gossip(signal));
    }

    private boolean offer(Holder signal, Iterator<NodeId> nodes) {
        Mailbox<Boolean> answers = context.executor().newMailbox();
        int pending = 0;
        for (int round = 0; round < ROUNDS; round++) {
            for (int i = 0; i < NODES_PER_ROUND && nodes.hasNext(); i++) {
                NodeId node = nodes.next();
                pending++;
                context.executor().execute(() -> answers.put(client.offer(node, signal)));
            }
            long endMillis = context.steadyMillis() + ROUND_MILLIS;
            while (pending > 0 && context.steadyMillis() < endMillis) {
                Optional<Boolean> taken = answers.take(endMillis - context.steadyMillis());
                if (taken.orElse(false)) {
                    return true;
                }
                pending -= taken.isPresent() ? 1 : 0;
            }
        }
        return false;
    }
}
