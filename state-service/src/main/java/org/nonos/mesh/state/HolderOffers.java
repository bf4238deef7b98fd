package org.nonos.mesh.state;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.StateEffect.Gossip;
import org.nonos.mesh.state.StateEffect.Persist;
import org.nonos.mesh.state.StateEffect.SignHolder;

/**
 * This node's offers to serve what it holds, each renewed half a lease before its end. Every renewal goes to every node, so
 * among many capsules it is for several leases; who has missed it asks when it matters ({@link Lookups}).
 */
final class HolderOffers {

    static final int MANY_CAPSULES = 64;
    static final int LONG_LEASES = 7;

    private static final int RENEWALS_PER_TICK = 8;

    private final NodeId self;
    private final int leaseCycles;
    private final Catalogue catalogue;
    private final AnchorChain cycles;
    private final Handovers handovers;
    private final Outstanding signing = new Outstanding();

    /** When no offer was due, and what was held then. */
    private long quietCycle = -1;

    private long quietChanges;

    HolderOffers(NodeId self, int leaseCycles, Catalogue catalogue, AnchorChain cycles, Handovers handovers) {
        this.handovers = handovers;
        this.self = self;
        this.leaseCycles = leaseCycles;
        this.catalogue = catalogue;
        this.cycles = cycles;
    }

    void tick(long nowMillis, Effects<StateEffect> out) {
        signing.tick(nowMillis);
        long cycle = cycles.current();
        long changes = catalogue.holdChanges();
        if (cycle == quietCycle && changes == quietChanges) {
            return;
        }
        List<Bytes32> due = catalogue.offersEndingBefore(cycle + leaseCycles / 2, RENEWALS_PER_TICK);
        if (due.isEmpty()) {
            quietCycle = cycle;
            quietChanges = changes;
        }
        for (Bytes32 capsuleId : due) {
            if (signing.add(capsuleId)) {
                out.add(new SignHolder(capsuleId, cycle, cycle + spanCycles(capsuleId)));
            }
        }
    }

    boolean isIdle() {
        return signing.isIdle() && cycles.current() == quietCycle && catalogue.holdChanges() == quietChanges;
    }

    /** A first offer is short: many who fetch do not stay. */
    private long spanCycles(Bytes32 capsuleId) {
        boolean lasting =
                catalogue.wasOffered(capsuleId) && catalogue.manifests().size() >= MANY_CAPSULES;
        return lasting ? Math.min(Holder.MAX_SPAN_CYCLES, (long) LONG_LEASES * leaseCycles) : leaseCycles;
    }

    /** Signed as it was asked for: from now on others may count on it. */
    void signed(Holder holder, Effects<StateEffect> out) {
        Bytes32 capsuleId = holder.capsuleId();
        signing.remove(capsuleId);
        if (!holder.holder().equals(self) || !catalogue.holds(capsuleId)) {
            return;
        }
        List<Write> writes = new ArrayList<>();
        catalogue.hold(capsuleId, holder.untilCycle(), writes);
        catalogue.offer(holder, cycles.current(), writes);
        out.add(new Persist(writes));
        out.add(new Gossip(GossipKind.HOLDER, holder.encode()));
        handovers.holding(holder);
    }
}
