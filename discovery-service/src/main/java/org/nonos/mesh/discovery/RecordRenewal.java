package org.nonos.mesh.discovery;

import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.NodeRecord;

/** Keeps this node's record signed and true. */
record RecordRenewal(SelfStatement self, RecordTable table, Alarms alarms, ReachabilityVotes votes) {

    void work(Clocks now, Effects<DiscoveryEffect> out) {
        boolean settling = table.isSettling(now.steadyMillis());
        if (self.recordDue(now.wallMillis(), table.isLargeMesh(), settling)
                && !alarms.signingRests(now.steadyMillis())) {
            self.renew(now.wallMillis(), table.isLargeMesh(), out);
        }
    }

    void signed(NodeRecord record, Effects<DiscoveryEffect> out) {
        self.renewed(record);
        alarms.signed();
        out.add(new DiscoveryEffect.OwnRecord(record, self.reachedAt(votes.dialledHosts())));
    }

    void unsigned(Clocks now) {
        self.notRenewed();
        alarms.signingFailed(now.steadyMillis());
    }
}
