package org.nonos.mesh.apps.sharing.service.zone;

import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.apps.sharing.zone.remote.BytePipe;
import org.nonos.mesh.gateway.service.forwarding.FramedStream;
import org.nonos.mesh.gateway.service.forwarding.StreamFailure;
import org.nonos.mesh.onion.cell.EndReason;

/** A stream on which each read and each write has half a minute. */
record TimedPipe(FramedStream stream, ScheduledExecutorService timer) implements BytePipe {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    static long deadlineNanos() {
        return System.nanoTime() + TIMEOUT_NANOS;
    }

    @Override
    public byte[] readExactly(int count) throws IOException {
        try {
            return stream.exactly(count, deadlineNanos());
        } catch (StreamFailure e) {
            // After a timeout, the circuit is not used again.
            stream.fail(e.reason());
            throw e;
        }
    }

    @Override
    public boolean hasUnread() {
        return stream.hasUnread();
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        Future<?> timeout = timer.schedule(() -> stream.fail(EndReason.TIMEOUT), TIMEOUT_NANOS, TimeUnit.NANOSECONDS);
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
