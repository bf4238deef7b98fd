package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.trust.ring.RingEffect;
import org.nonos.mesh.trust.ring.RingView;

/**
 * What one step comes to. All that is to be kept goes first, so nothing is acknowledged, published or sent before it is
 * durable.
 */
final class Step implements Effects<TrustEffect> {

    private final List<Write> writes = new ArrayList<>();
    private final List<TrustEffect> effects = new ArrayList<>();

    Step(List<Write> writes) {
        this.writes.addAll(writes);
    }

    void write(Write write) {
        writes.add(write);
    }

    List<Write> writes() {
        return List.copyOf(writes);
    }

    @Override
    public void add(TrustEffect effect) {
        effects.add(effect);
    }

    void ring(RingEffect effect) {
        switch (effect) {
            case RingEffect.Persist(Write write) -> write(write);
            case RingEffect.Sign(RingStatement statement) -> add(new TrustEffect.SignRing(statement));
            case RingEffect.Publish(byte[] record) -> add(new TrustEffect.PublishRing(record));
            case RingEffect.Changed(List<RingView> all) -> add(new TrustEffect.RingsChanged(all));
            case RingEffect.Refused(String reason) -> refused(reason);
        }
    }

    void refused(String reason) {
        add(new TrustEffect.Refused(reason));
    }

    void penalise(NodeId peer, String reason, int weight) {
        add(new TrustEffect.Penalise(peer, reason, weight));
    }

    void passTo(Effects<TrustEffect> out) {
        if (!writes.isEmpty()) {
            out.add(new TrustEffect.Persist(writes()));
        }
        out.addAll(effects);
    }
}
