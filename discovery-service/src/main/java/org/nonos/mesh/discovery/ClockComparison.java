package org.nonos.mesh.discovery;

import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/** Tells from what others say whether this node's time of day is theirs. */
record ClockComparison(Alarms alarms) {

    /** Of a statement that has just been signed, as a beacon is: its time is its sender's. */
    void fresh(NodeId sender, Stamp stamp, Clocks now) {
        long aheadMillis = now.wallMillis() - stamp.issuedAtMillis();
        if (aheadMillis > Stamp.MAX_CLOCK_SKEW_MILLIS) {
            alarms.offTime(sender, aheadMillis, now.steadyMillis());
        } else {
            alarms.inTime(now.steadyMillis());
        }
    }

    /** Of a statement that was refused for its time. */
    void refused(NodeId sender, Stamp stamp, Clocks now) {
        alarms.offTime(sender, now.wallMillis() - stamp.issuedAtMillis(), now.steadyMillis());
    }

    /** A linked peer's record of itself has not expired, by its clock. */
    void overLink(NodeId peer, Stamp stamp, Clocks now) {
        if (!stamp.check(now.wallMillis()).isOk()) {
            refused(peer, stamp, now);
        } else if (now.wallMillis() - stamp.issuedAtMillis() <= Stamp.MAX_CLOCK_SKEW_MILLIS) {
            alarms.inTime(now.steadyMillis());
        }
    }

    void dialFailed(NodeId peer, LinkEnd reason, Clocks now) {
        if (reason.suggestsClockSkew()) {
            alarms.offTime(peer, 0, now.steadyMillis());
        }
    }
}
