package org.nonos.mesh.trust.fee;

import java.util.Map;
import java.util.TreeMap;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** What was earned and spent: in all, and by the hour for 30 days. */
final class Earnings {

    private static final long HOUR_MILLIS = 3_600_000;
    private static final int KEPT_HOURS = 30 * 24;

    /** The key of the total. */
    private static final long EVER = -1;

    private final TreeMap<Long, Earned> hours = new TreeMap<>();
    private Earned total = Earned.NONE;

    boolean restore(byte[] key, byte[] value) {
        long hour = new ByteReader(key).i64();
        ByteReader in = new ByteReader(value);
        Earned earned = Earned.read(in);
        if (hour == EVER) {
            total = earned;
        } else {
            hours.put(hour, earned);
        }
        return !in.failed();
    }

    void add(Earned more, FeeStep step) {
        long hour = Math.max(0, step.believedMillis) / HOUR_MILLIS * HOUR_MILLIS;
        total = total.plus(more);
        step.write(Write.put(FeeCore.EARNINGS, key(EVER), total.bytes()));
        step.write(Write.put(
                FeeCore.EARNINGS,
                key(hour),
                hours.merge(hour, more, Earned::plus).bytes()));
        while (hours.size() > KEPT_HOURS || hours.firstKey() <= hour - KEPT_HOURS * HOUR_MILLIS) {
            step.write(Write.delete(FeeCore.EARNINGS, key(hours.pollFirstEntry().getKey())));
        }
    }

    private static byte[] key(long hour) {
        return new ByteWriter(Long.BYTES).i64(hour).toArray();
    }

    Earned total() {
        return total;
    }

    Map<Long, Earned> hours() {
        return new TreeMap<>(hours);
    }
}
