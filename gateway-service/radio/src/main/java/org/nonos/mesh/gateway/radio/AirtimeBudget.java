package org.nonos.mesh.gateway.radio;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The time on air of the last hour, by the minute and by the steady clock. It keeps a tenth of the region's limit in reserve. The time
 * between two runs of the node does not count as having passed, since no clock can be trusted to tell it.
 */
public final class AirtimeBudget {

    private static final long MINUTE_MILLIS = 60_000;

    /** The present minute, a whole hour before it, and one for a frame that the modem sends late. */
    private static final int MINUTES = 62;

    private final long limitMillis;

    /** The present minute first. */
    private final int[] usedMillis = new int[MINUTES];

    private long minuteBeganMillis;

    /** @param saved what {@link #save} gave; no bytes for a port that never sent. Damaged ones count as a full hour */
    AirtimeBudget(Region region, byte[] saved, long nowMillis) {
        this.limitMillis = 3_600L * region.airtimePermille * 9 / 10;
        this.minuteBeganMillis = nowMillis;
        if (saved.length == MINUTES * Integer.BYTES) {
            ByteBuffer.wrap(saved).asIntBuffer().get(usedMillis);
            Arrays.setAll(usedMillis, minute -> Math.max(0, usedMillis[minute]));
        } else if (saved.length > 0) {
            Arrays.fill(usedMillis, (int) Math.ceilDiv(limitMillis, MINUTES));
        }
    }

    /** In an hour. */
    long limitMillis() {
        return limitMillis;
    }

    /** Of the time: what a port that never pauses may use. */
    double share() {
        return (double) limitMillis / (MINUTES * MINUTE_MILLIS);
    }

    long usedMillis(long nowMillis) {
        int passed = (int) Math.min(MINUTES, (nowMillis - minuteBeganMillis) / MINUTE_MILLIS);
        if (passed > 0) {
            System.arraycopy(usedMillis, 0, usedMillis, passed, MINUTES - passed);
            Arrays.fill(usedMillis, 0, passed, 0);
            minuteBeganMillis = nowMillis - (nowMillis - minuteBeganMillis) % MINUTE_MILLIS;
        }
        return Arrays.stream(usedMillis).asLongStream().sum();
    }

    /** Until there is room for so much; 0 if there is now. */
    long waitMillis(long airMillis, long nowMillis) {
        long over = usedMillis(nowMillis) + airMillis - limitMillis;
        int minutes = 0;
        while (over > 0 && minutes < MINUTES) {
            minutes++;
            over -= usedMillis[MINUTES - minutes];
        }
        return minutes == 0 ? 0 : minuteBeganMillis + minutes * MINUTE_MILLIS - nowMillis;
    }

    boolean take(long airMillis, long nowMillis) {
        boolean room = waitMillis(airMillis, nowMillis) == 0;
        usedMillis[0] += room ? (int) airMillis : 0;
        return room;
    }

    byte[] save() {
        ByteBuffer bytes = ByteBuffer.allocate(MINUTES * Integer.BYTES);
        bytes.asIntBuffer().put(usedMillis);
        return bytes.array();
    }
}
