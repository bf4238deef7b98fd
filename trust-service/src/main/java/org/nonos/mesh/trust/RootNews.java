package org.nonos.mesh.trust;

import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.discovery.VouchedScore;
import org.nonos.mesh.protocol.identity.NodeId;

/** Tells the root over all evidence, and what that says of this node, when it has changed, but rarely in a large mesh, where it always has. */
final class RootNews {

    private static final long INTERVAL_MILLIS = 5_000;

    private final Self self;
    private final VouchedScores vouched;
    private final EvidenceSet evidence;
    private final Pace pace;
    private long toldChanges = -1;
    private long toldAtMillis = Long.MIN_VALUE / 2;

    RootNews(Self self, EvidenceSet evidence, VouchedScores vouched, Pace pace) {
        this.self = self;
        this.vouched = vouched;
        this.evidence = evidence;
        this.pace = pace;
    }

    long nextMillis() {
        return evidence.changes() == toldChanges
                ? Long.MAX_VALUE
                : toldAtMillis + (pace.isSmall() ? INTERVAL_MILLIS : pace.batchMillis());
    }

    void tick(Clocks now, Step out) {
        if (now.steadyMillis() >= nextMillis()) {
            toldChanges = evidence.changes();
            toldAtMillis = now.steadyMillis();
            NodeId me = self.id();
            out.add(new TrustEffect.AdvertiseRoot(
                    evidence.root(), me == null ? VouchedScore.ZERO : vouched.of(me, _ -> true, now.believedMillis())));
        }
    }
}
