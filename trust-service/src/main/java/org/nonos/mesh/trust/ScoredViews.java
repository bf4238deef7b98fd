package org.nonos.mesh.trust;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.trust.ring.Views;

/** What this node holds of others, as rings ask it. */
record ScoredViews(Scores scores, EvidenceSet evidence) implements Views {

    @Override
    public TrustLevel level(NodeId node) {
        return scores.withoutJudgements(node).verdict();
    }

    @Override
    public long levelChanges() {
        return scores.levelChanges();
    }

    @Override
    public double score(NodeId node) {
        return scores.withoutJudgements(node).score();
    }

    @Override
    public Bytes32 evidenceRoot() {
        return evidence.root();
    }
}
