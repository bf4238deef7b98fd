package org.nonos.mesh.state.offer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Gossip;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateEffect.SignHolder;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.time.AnchorChain;

/**
 * This node's offers to serve what it holds, each renewed half a lease before its end. Every renewal goes to every node, so
 * among many capsules it is for several leases; who has missed it asks when it matters ({@code Lookups}). An offer of what
 * the node serves no more is withdrawn.
 */
public final class HolderOffers {

    static final int MANY_CAPSULES = 64;
    static final int LONG_LEASES = 7;

    private static final int RENEWALS_PER_TICK = 8;
    private static final int REVIEWS_PER_TICK = 1_024;

    private final NodeId self;
    private final int leaseCycles;
    private final Catalogue catalogue;
    private final AnchorChain cycles;
    private final Handovers handovers;
    private final Outstanding signing = new Outstanding();

    /** When no offer was due, and what was held then. */
    private long quietCycle = -1;

    private long quietChanges;

    public HolderOffers(NodeId self, int leaseCycles, Catalogue catalogue, AnchorChain cycles, Handovers handovers) {
        this.handovers = handovers;
        this.self = self;
        this.leaseCycles = leaseCycles;
        this.catalogue = catalogue;
        this.cycles = cycles;
    }

    public void tick(long nowMillis, Effects<StateEffect> out) {
        signing.tick(nowMillis);
        long cycle = cycles.current();
        review(cycle, out);
        long changes = catalogue.holdChanges();
        // An offer that is renewed under a wrong clock reaches nobody, and would not be due again until that date.
        long believed = cycles.believed();
        if (believed == quietCycle && changes == quietChanges) {
            return;
        }
        List<Bytes32> due = catalogue.offersEndingBefore(believed + leaseCycles / 2, RENEWALS_PER_TICK);
        if (due.isEmpty()) {
            quietCycle = believed;
            quietChanges = changes;
        }
        due.forEach(capsuleId -> sign(offer(capsuleId, cycle), out));
    }

    /** A review ends when record and disk agree, so a signature that fails is asked for again. */
    private void review(long cycle, Effects<StateEffect> out) {
        for (Bytes32 reviewed : catalogue.reviews().due(cycle, REVIEWS_PER_TICK)) {
            Bytes32 capsuleId = catalogue.access().capsuleOf(reviewed);
            Optional<SignHolder> correction = catalogue
                    .holders()
                    .latest(catalogue.offeredName(capsuleId), self)
                    .filter(said -> said.untilCycle() >= cycle && !isTrue(said))
                    .map(said -> said.isWithdrawal() ? offer(capsuleId, cycle) : withdrawal(said));
            if (correction.isEmpty()) {
                catalogue.reviews().remove(reviewed);
            } else if (signing.all().size() < RENEWALS_PER_TICK) {
                sign(correction.get(), out);
            }
        }
    }

    private boolean isTrue(Holder own) {
        return own.isWithdrawal() != catalogue.announces(catalogue.access().capsuleOf(own.capsuleId()));
    }

    private static SignHolder withdrawal(Holder offer) {
        return new SignHolder(offer.capsuleId(), offer.untilCycle() + 1, offer.untilCycle() + 1);
    }

    /** The record that ends last counts, so an offer must outlast a withdrawal. */
    private SignHolder offer(Bytes32 capsuleId, long cycle) {
        long withdrawnUntil = catalogue
                .holders()
                .latest(catalogue.offeredName(capsuleId), self)
                .filter(Holder::isWithdrawal)
                .map(Holder::untilCycle)
                .orElse(0L);
        long until = Math.max(cycle + spanCycles(capsuleId), withdrawnUntil + 1);
        return new SignHolder(catalogue.offeredName(capsuleId), Math.max(cycle, until - Holder.MAX_SPAN_CYCLES), until);
    }

    private void sign(SignHolder record, Effects<StateEffect> out) {
        if (signing.add(record.capsuleId())) {
            out.add(record);
        }
    }

    public boolean isIdle() {
        return signing.isIdle()
                && catalogue.reviews().due(cycles.current(), 1).isEmpty()
                && cycles.believed() == quietCycle
                && catalogue.holdChanges() == quietChanges;
    }

    /** A first offer is short: many who fetch do not stay. */
    private long spanCycles(Bytes32 capsuleId) {
        boolean lasting =
                catalogue.wasOffered(capsuleId) && catalogue.manifests().size() >= MANY_CAPSULES;
        return lasting ? Math.min(Holder.MAX_SPAN_CYCLES, (long) LONG_LEASES * leaseCycles) : leaseCycles;
    }

    /** Signed as it was asked for: from now on others may count on it. */
    public void signed(Holder holder, Effects<StateEffect> out) {
        Bytes32 capsuleId = catalogue.access().capsuleOf(holder.capsuleId());
        signing.remove(holder.capsuleId());
        if (!holder.holder().equals(self) || !isTrue(holder)) {
            return;
        }
        List<Write> writes = new ArrayList<>();
        if (!holder.isWithdrawal()) {
            catalogue.hold(capsuleId, holder.untilCycle(), writes);
        }
        catalogue.offer(holder, cycles.current(), writes);
        out.add(new Persist(writes));
        out.add(new Gossip(GossipKind.HOLDER, holder.encode()));
        handovers.holding(holder);
    }
}
