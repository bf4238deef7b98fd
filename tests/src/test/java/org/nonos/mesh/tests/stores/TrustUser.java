package org.nonos.mesh.tests.stores;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.kit.loop.AgeingCore;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.EvidenceClass;
import org.nonos.mesh.protocol.trust.RingStatement;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.trust.Observation;
import org.nonos.mesh.trust.TrustEffect;
import org.nonos.mesh.trust.TrustInput;
import org.nonos.mesh.trust.TrustLayer;
import org.nonos.mesh.trust.TrustLayerEffect;
import org.nonos.mesh.trust.TrustLayerInput;
import org.nonos.mesh.trust.TrustLimits;
import org.nonos.mesh.trust.TrustScore;
import org.nonos.mesh.trust.TrustSettings;
import org.nonos.mesh.trust.fee.FeeInput;
import org.nonos.mesh.trust.fee.FeeStatement;
import org.nonos.mesh.trust.ring.RingSettings;

/** Sees peers cheat, and carries their traffic on credit. */
final class TrustUser extends CoreUser<TrustLayerInput, TrustLayerEffect> {
    private static final long DEBT_UNITS = 1_000;

    private int peers;

    TrustUser(Device device) {
        super(device);
    }

    @Override
    String file() {
        return "trust.db";
    }

    @Override
    void begin() {
        TrustLimits limits = TrustLimits.defaults();
        RingSettings rings = new RingSettings(
                RealmTag.of(Device.REALM).value(), Device.CYCLES, 50, limits.futureCycles(), RingStatement.MAX_MEMBERS);
        core = new AgeingCore<>(
                store,
                device.check(),
                now -> new TrustLayer(
                        TrustSettings.defaults(),
                        limits,
                        rings,
                        (_, _) -> false,
                        device.random,
                        rows(TrustLayer.TABLES),
                        now.believedMillis()),
                TrustEffect.Persist::new);
        tell(new TrustInput.Identified(Device.key(0).nodeId()));
        tick();
    }

    @Override
    void tick() {
        tell(new TrustInput.Tick());
    }

    @Override
    void work() {
        NodeId peer = Device.key(++peers).nodeId();
        Observation lie = new Observation(peer, EvidenceClass.PROOF, 0, 100, "proof-false");
        this.<Integer>ask(ask -> new TrustInput.Observed(List.of(lie), ask));
        acknowledge("verdict " + peer, TrustLevel.DISTRUSTED.name());
        tell(new TrustLayerInput.Fees(new FeeInput.Counted(new FareCount(peer, DEBT_UNITS, 0, 0, 0, 0, false))));
        acknowledge("debt " + peer, Long.toString(DEBT_UNITS));
    }

    @Override
    Map<String, String> facts() {
        Map<String, String> found = new TreeMap<>();
        this.<List<TrustScore>>ask(TrustInput.AskScores::new)
                .forEach(it -> found.put("verdict " + it.node(), it.verdict().name()));
        this.<FeeStatement>ask(TrustLayerInput.AskFees::new)
                .accounts()
                .forEach(it -> found.put("debt " + it.peer(), Long.toString(it.uncovered())));
        return found;
    }
}
