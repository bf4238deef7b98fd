package org.nonos.mesh.apps.sharing.service.zone;

import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.apps.sharing.zone.remote.BytePipe;
import org.nonos.mesh.gateway.service.forwarding.FramedStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.retry.DrainTime;

/** A stream that fails after half a minute without progress. Bytes that a slow line may still be carrying count as progress. */
final class TimedPipe implements BytePipe {

    private static final long TIMEOUT_MILLIS = 30_000;

    /** A circuit's first window and its stream's queue hold this much. */
    private static final int BUFFERED_BYTES = 512 * 1024;

    /** This much must arrive within each timeout, so that a node cannot keep a stream with one byte now and then. */
    private static final int STEP_BYTES = 8 * 1024;

    /** A read waits for this many timeouts at most, while other bytes fill a slow line. */
    private static final int MAX_TIMEOUTS = 5;

    private final FramedStream stream;
    private final ScheduledExecutorService timer;
    private final BooleanSupplier isLineSlow;
    private final DrainTime drain = new DrainTime(TIMEOUT_MILLIS, BUFFERED_BYTES);

    TimedPipe(FramedStream stream, ScheduledExecutorService timer, BooleanSupplier isLineSlow) {
        this.stream = stream;
        this.timer = timer;
        this.isLineSlow = isLineSlow;
    }

    static long deadlineNanos() {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS);
    }

    @Override
    public byte[] readExactly(int count) throws IOException {
        try {
            byte[] bytes = new byte[count];
            for (int filled = 0; filled < count; filled += STEP_BYTES) {
                byte[] step = readStep(Math.min(STEP_BYTES, count - filled));
                System.arraycopy(step, 0, bytes, filled, step.length);
            }
            return bytes;
        } catch (StreamFailure e) {
            // After a timeout, the circuit is not used again.
            stream.fail(e.reason());
            throw e;
        }
    }

    private byte[] readStep(int count) throws StreamFailure {
        for (int timeouts = 1; ; timeouts++) {
            try {
                return stream.exactly(count, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMillis(0)));
            } catch (StreamFailure e) {
                if (e.reason() != EndReason.TIMEOUT || timeouts == MAX_TIMEOUTS || !isLineSlow.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }

    /** Notes the bytes that are about to be written, and returns how long a call may wait. */
    private synchronized long waitMillis(int writtenBytes) {
        long nowMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
        drain.wrote(writtenBytes, nowMillis);
        return drain.deadlineMillis(nowMillis) - nowMillis;
    }

    @Override
    public boolean hasUnread() {
        return stream.hasUnread();
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        Future<?> timeout =
                timer.schedule(() -> stream.fail(EndReason.TIMEOUT), waitMillis(bytes.length), TimeUnit.MILLISECONDS);
        try {
            stream.write(bytes, 0, bytes.length);
        } finally {
            timeout.cancel(false);
        }
    }

    @Override
    public void close() {
        stream.fail(EndReason.FAILED);
    }
}
