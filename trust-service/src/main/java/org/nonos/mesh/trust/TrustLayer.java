package org.nonos.mesh.trust;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.trust.fee.FeeCore;
import org.nonos.mesh.trust.fee.FeeInput;
import org.nonos.mesh.trust.fee.FeeMessage;
import org.nonos.mesh.trust.ring.KeyCheck;
import org.nonos.mesh.trust.ring.RingSettings;

/**
 * The trust layer: {@link TrustCore} and {@link FeeCore} side by side, on one thread and one store. Trust knows nothing of
 * the accounts; they read its scores, because credit follows trust. Trust steps first, and the writes of both are durable
 * before any other effect of the step is carried out.
 */
public final class TrustLayer implements LayerCore<TrustLayerInput, TrustLayerEffect> {

    /** The tables whose rows the layer is given at its start. */
    public static final List<String> TABLES =
            Stream.concat(TrustCore.TABLES.stream(), FeeCore.TABLES.stream()).toList();

    private final TrustCore trust;
    private final FeeCore fees;

    private record Standings(Scores scores, Predicate<NodeId> withGuest) implements FeeCore.Standings {
        @Override
        public boolean hasGuest(NodeId peer) {
            return withGuest.test(peer);
        }

        @Override
        public double scoreNow(NodeId peer, long wallMillis) {
            return scores.scoreNow(peer, wallMillis);
        }

        @Override
        public boolean isTrusted(NodeId peer) {
            return scores.level(peer) == TrustLevel.TRUSTED;
        }
    }

    /** @param stored every row of the {@link #TABLES}; unreadable rows are counted and left out */
    public TrustLayer(
            TrustSettings settings,
            TrustLimits limits,
            RingSettings rings,
            KeyCheck keyCheck,
            RandomGenerator random,
            List<Write> stored,
            long wallMillis) {
        Predicate<Write> ofFees = row -> FeeCore.TABLES.contains(row.table());
        List<Write> trustRows = stored.stream().filter(ofFees.negate()).toList();
        List<Write> feeRows = stored.stream().filter(ofFees).toList();
        this.trust = new TrustCore(settings, limits, rings, keyCheck, random, trustRows, wallMillis);
        this.fees = new FeeCore(
                settings.fees(),
                rings.realm(),
                settings.cycles(),
                new Standings(trust.scores(), trust::hasGuest),
                random,
                feeRows);
        trust.countUnreadable(fees.unreadable());
    }

    @Override
    public void step(TrustLayerInput input, Clocks now, Effects<TrustLayerEffect> out) {
        LayerStep step = new LayerStep();
        if (input instanceof TrustInput own && !isFeeFrame(own)) {
            trust.step(own, now, step::trust);
        }
        step.scored().forEach(node -> fees.step(new FeeInput.Scored(node), now, step::fee));
        forFees(input).ifPresent(its -> fees.step(its, now, step::fee));
        step.passTo(out);
    }

    private static boolean isFeeFrame(TrustInput input) {
        return input instanceof TrustInput.FrameIn frame && FeeMessage.isOne(frame.message());
    }

    private static Optional<FeeInput> forFees(TrustLayerInput input) {
        return Optional.ofNullable(
                switch (input) {
                    case TrustInput.Identified(NodeId node) -> new FeeInput.Attached(node);
                    case TrustInput.Detached() -> new FeeInput.Detached();
                    case TrustInput.LinkUp(NodeId peer, String _) -> new FeeInput.LinkUp(peer);
                    case TrustInput.LinkDown down -> new FeeInput.LinkDown(down.peer());
                    case TrustInput.FrameIn it
                    when isFeeFrame(it) -> new FeeInput.FrameIn(it.peer(), it.message(), it.payload());
                    case TrustLayerInput.AskFees(var ask) -> new FeeInput.AskStatement(ask);
                    case TrustLayerInput.Fees(FeeInput its) -> its;
                    case TrustInput.Tick() -> new FeeInput.Tick();
                    default -> null;
                });
    }

    @Override
    public long idleMillis(Clocks now) {
        return Math.min(trust.idleMillis(now), fees.idleMillis(now));
    }
}
