package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.trust.fee.Bill;
import org.nonos.mesh.trust.fee.FeeEffect;
import org.nonos.mesh.trust.fee.FeeMessage;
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

    void fee(FeeEffect effect) {
        switch (effect) {
            case FeeEffect.Persist(List<Write> rows) -> writes.addAll(rows);
            case FeeEffect.Reply<?> reply -> add(reply(reply));
            case FeeEffect.Send(NodeId peer, FeeMessage message) ->
                add(new TrustEffect.Send(peer, message.number(), message.encode()));
            case FeeEffect.Sign cheque -> add(new TrustEffect.SignCheque(cheque));
            case FeeEffect.TellStance(FeeStance stance) -> add(new TrustEffect.TellStance(stance));
            case FeeEffect.Limit(CreditLimit limit) -> add(new TrustEffect.Limit(limit));
            case FeeEffect.AskWallet(Bill bill) -> add(new TrustEffect.AskWallet(bill));
            case FeeEffect.Penalise(NodeId peer, String reason, int weight) -> penalise(peer, reason, weight);
            case FeeEffect.Refused(String reason) -> refused(reason);
        }
    }

    private static <A> TrustEffect reply(FeeEffect.Reply<A> reply) {
        return new TrustEffect.Reply<>(reply.to(), reply.answer());
    }

    /** Nodes whose score may have moved in this step. */
    List<NodeId> scored() {
        List<NodeId> nodes = new ArrayList<>(0);
        for (TrustEffect effect : effects) {
            if (effect instanceof TrustEffect.Noted(Observation seen)) {
                nodes.add(seen.subject());
            } else if (effect instanceof TrustEffect.ScoreChanged(TrustScore score)) {
                nodes.add(score.node());
            }
        }
        return nodes;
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
