package org.nonos.mesh.apps.sharing.zone.report;

import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.protocol.clock.ClockCheck;

/** Orders the reports of one follower by their dates, so that a report from a clock that was ahead does not block the later ones. */
public record ReportDates(ZoneContext context) {

    /** Returns whether the date is further ahead of this node's clock than two agreeing clocks can differ. */
    public boolean isPostdated(long atMillis) {
        return atMillis > context.nowMillis() + ClockCheck.TOLERANCE_MILLIS;
    }

    /** Returns whether the date is certainly wrong, because it is postdated and this node's clock is confirmed. */
    public boolean isWrong(long atMillis) {
        return isPostdated(atMillis) && context.clock().isConfirmed();
    }

    /** A postdated report counts as older than all others. If this node's clock is far behind, all are postdated, and keep their order. */
    public boolean isNewer(long atMillis, long thanMillis) {
        boolean otherPostdated = isPostdated(thanMillis);
        return isPostdated(atMillis) == otherPostdated ? atMillis > thanMillis : otherPostdated;
    }
}
