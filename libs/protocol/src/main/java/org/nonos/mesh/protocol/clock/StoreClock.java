package org.nonos.mesh.protocol.clock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Tells a store how old its rows are, whatever happens to the wall clock.
 *
 * <p>Rows carry the wall clock's time, and a <em>position</em> that rises with each row. When the wall clock jumps, during a run or between
 * two runs, this class begins a new <em>stretch</em>, whose correction cancels the jump. Rows therefore go on ageing by the time for which
 * the node runs. Once the {@link ClockCheck} confirms the clock, the rows from before the doubt also age by the time for which the node was
 * stopped or asleep. A jump never makes a row younger.
 *
 * <p>One thread calls {@link #turnTo} before each use, and {@link #save} in the transaction of the rows that it has dated.
 */
public final class StoreClock {
    public static final String TABLE = "clock";

    /** Beyond this, the rows of the oldest stretch get the correction of the next. Confirmed restarts leave no stretch behind. */
    static final int MAX_STRETCHES = 256;

    /** A jump is believed without peers once the node has run for this long after it. No record lives longer without being renewed. */
    static final long MAX_DOUBT_MILLIS = Duration.ofDays(30).toMillis();

    /** A stop loses at most this much of the time for which the node has run. */
    static final long SAVE_MILLIS = Duration.ofMinutes(10).toMillis();

    private static final byte[] STRETCHES_KEY = {0};
    private static final byte[] READING_KEY = {1};

    /**
     * Describes a time in which the wall clock did not jump.
     *
     * @param beganAtMillis is the first reading of the wall clock
     * @param correctionMillis is added to the readings
     */
    private record Stretch(long firstPosition, long beganAtMillis, long correctionMillis, boolean confirmed) {}

    private final Predicate<Clocks> check;
    private final List<Stretch> stretches = new ArrayList<>();
    private long wallMillis;
    private long steadyMillis;
    private long savedWallMillis;
    private boolean running;
    private boolean unsaved;

    /** @param check is usually {@link ClockCheck#confirms} */
    public StoreClock(Rows rows, Predicate<Clocks> check) {
        this.check = check;
        rows.get(TABLE, READING_KEY).ifPresent(reading -> {
            wallMillis = new ByteReader(reading).i64();
            savedWallMillis = wallMillis;
            ByteReader in = new ByteReader(rows.get(TABLE, STRETCHES_KEY).orElse(new byte[0]));
            while (in.remaining() > 0 && !in.failed()) {
                stretches.add(new Stretch(in.i64(), in.i64(), in.i64(), in.flag()));
            }
        });
    }

    /**
     * Takes a reading of the clocks.
     *
     * @param nextPosition is above the positions of all stored rows, and not above that of the next one
     * @return whether {@link #dateOf} may have changed for a stored row
     */
    public boolean turnTo(Clocks now, long nextPosition) {
        long jumpMillis = now.wallMillis() - wallMillis - (running ? now.steadyMillis() - steadyMillis : 0);
        wallMillis = now.wallMillis();
        steadyMillis = now.steadyMillis();
        running = true;
        boolean changed = stretches.isEmpty() || Math.abs(jumpMillis) > ClockCheck.TOLERANCE_MILLIS;
        if (changed) {
            begin(nextPosition, stretches.isEmpty() ? 0 : correctionMillis() - jumpMillis);
        }
        if (check.test(now) && !stretches.getLast().confirmed()) {
            confirm();
            changed = true;
        }
        unsaved |= changed;
        return changed;
    }

    private void begin(long position, long correctionMillis) {
        stretches.add(new Stretch(position, wallMillis, correctionMillis, false));
        if (stretches.size() > MAX_STRETCHES) {
            stretches.removeFirst();
        }
    }

    /** Makes the present correction zero. The doubted stretches move with it, so their rows keep their ages. */
    private void confirm() {
        long errorMillis = correctionMillis();
        List<Stretch> before = List.copyOf(stretches);
        stretches.clear();
        for (Stretch it : before) {
            // A positive error would make the older rows younger, so they move too.
            long correctionMillis = it.correctionMillis() - (it.confirmed() && errorMillis <= 0 ? 0 : errorMillis);
            if (stretches.isEmpty() || correctionMillis() != correctionMillis) {
                stretches.add(new Stretch(it.firstPosition(), it.beganAtMillis(), correctionMillis, true));
            }
        }
    }

    private long correctionMillis() {
        return stretches.getLast().correctionMillis();
    }

    /** Adds what must be stored, which is mostly nothing. */
    public void save(List<Write> writes) {
        if (unsaved) {
            ByteWriter out = new ByteWriter();
            stretches.forEach(it -> out.i64(it.firstPosition())
                    .i64(it.beganAtMillis())
                    .i64(it.correctionMillis())
                    .u8(it.confirmed() ? 1 : 0));
            writes.add(Write.put(TABLE, STRETCHES_KEY, out.toArray()));
        }
        if (unsaved || Math.abs(wallMillis - savedWallMillis) >= SAVE_MILLIS) {
            writes.add(Write.put(
                    TABLE, READING_KEY, new ByteWriter().i64(wallMillis).toArray()));
            savedWallMillis = wallMillis;
        }
        unsaved = false;
    }

    /** Has the next {@link #save} write everything, because the writes of the last one were not committed. */
    public void saveFailed() {
        unsaved = true;
    }

    /** Returns the present on the scale of {@link #dateOf}, which is the time of day only while the clock is confirmed. */
    public long nowMillis() {
        return wallMillis + correctionMillis();
    }

    /** Returns the corrected time of the row at that position, which the wall clock has dated. */
    public long dateOf(long position, long datedAtMillis) {
        int index = stretches.size() - 1;
        while (index > 0 && stretches.get(index).firstPosition() > position) {
            index--;
        }
        Stretch stretch = stretches.get(index);
        // Nothing is known of the clock that dated a row before the first stretch, whose record may have been damaged.
        return (position < stretch.firstPosition() ? Math.max(datedAtMillis, stretch.beganAtMillis()) : datedAtMillis)
                + stretch.correctionMillis();
    }

    public long ageMillis(long position, long datedAtMillis) {
        return nowMillis() - dateOf(position, datedAtMillis);
    }

    /** Returns the lowest position that the next row may have. A store that has deleted all its rows continues from there. */
    public long lowestNextPosition() {
        return stretches.isEmpty() ? 0 : stretches.getLast().firstPosition();
    }

    /** Returns the time of day without the doubted jumps, and never a later time than the clock's. A record that names its expiry ends by it. */
    public long believedMillis() {
        return wallMillis - Math.max(0, doubtedMillis());
    }

    /** Takes a reading for a store whose rows need no position, and returns it with the time that the store believes. */
    public Clocks believe(Clocks now) {
        turnTo(now, 0);
        return ClockCheck.without(doubtedMillis(), now);
    }

    /** Returns the sum of the jumps that are in doubt, which is positive if the clock has moved ahead. */
    public long doubtedMillis() {
        int index = stretches.size() - 1;
        while (index > 0 && isDoubted(stretches.get(index))) {
            index--;
        }
        return stretches.get(index).correctionMillis() - correctionMillis();
    }

    private boolean isDoubted(Stretch stretch) {
        return !stretch.confirmed()
                && nowMillis() - (stretch.beganAtMillis() + stretch.correctionMillis()) < MAX_DOUBT_MILLIS;
    }

    /** Returns by how much the last jump has moved the clock ahead, or 0 if that jump is not in doubt. */
    public long lastJumpMillis() {
        return stretches.size() > 1 && isDoubted(stretches.getLast())
                ? stretches.get(stretches.size() - 2).correctionMillis() - correctionMillis()
                : 0;
    }
}
