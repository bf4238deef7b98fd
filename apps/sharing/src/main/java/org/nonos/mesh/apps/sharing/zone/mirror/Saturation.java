package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.Map;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Notices zones whose readers have been turned away in each of ten minutes. */
final class Saturation {
    private static final long THRESHOLD_MILLIS = 10 * Intervals.MINUTE;
    private static final int MAX_ZONES = 256;

    private record Period(long sinceMillis, long lastMillis) {}

    private final Map<Bytes32, Period> periods = new BoundedMap<>(MAX_ZONES);

    /** Returns whether the zone needs another copy. */
    synchronized boolean refused(Bytes32 zone, long nowMillis) {
        periods.merge(
                zone,
                new Period(nowMillis, nowMillis),
                (old, fresh) -> nowMillis - old.lastMillis() > Intervals.MINUTE
                        ? fresh
                        : new Period(old.sinceMillis(), nowMillis));
        return isLasting(zone);
    }

    /** True once for each ten minutes. */
    synchronized boolean take(Bytes32 zone) {
        return isLasting(zone) && periods.remove(zone) != null;
    }

    private boolean isLasting(Bytes32 zone) {
        Period period = periods.get(zone);
        return period != null && period.lastMillis() - period.sinceMillis() >= THRESHOLD_MILLIS;
    }
}
