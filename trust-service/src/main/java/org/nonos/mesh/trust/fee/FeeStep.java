package org.nonos.mesh.trust.fee;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;

/** One step of the core: its time, and what it comes to. All that is to be kept goes first, in one transaction. */
final class FeeStep {

    final long wallMillis;
    final long believedMillis;
    final long earliestMillis;
    final long steadyMillis;

    /** Peers with whom something has changed. */
    final Set<NodeId> touched = new TreeSet<>();

    private final List<Write> writes = new ArrayList<>();
    private final List<FeeEffect> effects = new ArrayList<>();

    FeeStep(Clocks clocks) {
        this.wallMillis = clocks.wallMillis();
        this.believedMillis = clocks.believedMillis();
        this.earliestMillis = clocks.earliestMillis();
        this.steadyMillis = clocks.steadyMillis();
    }

    void write(Write write) {
        writes.add(write);
    }

    void add(FeeEffect effect) {
        effects.add(effect);
    }

    void send(NodeId peer, FeeMessage message) {
        add(new FeeEffect.Send(peer, message));
    }

    void refused(String reason) {
        add(new FeeEffect.Refused(reason));
    }

    void passTo(Effects<FeeEffect> out) {
        if (!writes.isEmpty()) {
            out.add(new FeeEffect.Persist(List.copyOf(writes)));
        }
        out.addAll(effects);
    }
}
