package org.nonos.mesh.trust;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.trust.fee.Bill;
import org.nonos.mesh.trust.fee.FeeEffect;
import org.nonos.mesh.trust.fee.FeeMessage;

/** Merges the effects of both cores of the {@link TrustLayer} in one step: all writes first, then the rest in order. */
final class LayerStep {

    private final List<Write> writes = new ArrayList<>();
    private final List<TrustLayerEffect> effects = new ArrayList<>();
    private final List<NodeId> scored = new ArrayList<>();

    void trust(TrustEffect effect) {
        if (effect instanceof TrustEffect.Persist(List<Write> rows)) {
            writes.addAll(rows);
            return;
        }
        effects.add(effect);
        if (effect instanceof TrustEffect.Noted(Observation seen)) {
            scored.add(seen.subject());
        } else if (effect instanceof TrustEffect.ScoreChanged(TrustScore score)) {
            scored.add(score.node());
        }
    }

    void fee(FeeEffect effect) {
        switch (effect) {
            case FeeEffect.Persist(List<Write> rows) -> writes.addAll(rows);
            case FeeEffect.Reply<?> reply -> effects.add(reply(reply));
            case FeeEffect.Send(NodeId peer, FeeMessage message) ->
                effects.add(new TrustEffect.Send(peer, message.number(), message.encode()));
            case FeeEffect.Sign cheque -> effects.add(new TrustLayerEffect.SignCheque(cheque));
            case FeeEffect.TellStance(FeeStance stance) -> effects.add(new TrustLayerEffect.TellStance(stance));
            case FeeEffect.Limit(CreditLimit limit) -> effects.add(new TrustLayerEffect.Limit(limit));
            case FeeEffect.AskWallet(Bill bill) -> effects.add(new TrustLayerEffect.AskWallet(bill));
            case FeeEffect.Penalise(NodeId peer, String reason, int weight) ->
                effects.add(new TrustEffect.Penalise(peer, reason, weight));
            case FeeEffect.Refused(String reason) -> effects.add(new TrustEffect.Refused(reason));
        }
    }

    private static <A> TrustEffect reply(FeeEffect.Reply<A> reply) {
        return new TrustEffect.Reply<>(reply.to(), reply.answer());
    }

    /** Nodes whose score may have moved in this step. */
    List<NodeId> scored() {
        return scored;
    }

    void passTo(Effects<TrustLayerEffect> out) {
        if (!writes.isEmpty()) {
            out.add(new TrustEffect.Persist(List.copyOf(writes)));
        }
        out.addAll(effects);
    }
}
