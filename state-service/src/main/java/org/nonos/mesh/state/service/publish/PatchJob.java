package org.nonos.mesh.state.service.publish;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Holds the progress of one order, and says when its work must end. Threads may share it. */
public final class PatchJob {
    /** A caller that has not asked for this long has been cancelled. */
    static final long ABANDONED_MILLIS = 30_000;

    static final long URGENT_MILLIS = 3_000;

    /** The caller of a background job asks every second, and stops when its label has moved on. */
    private static final long BACKGROUND_ABANDONED_MILLIS = 5_000;

    /** @param problem says why a patch is missing, and is empty if nothing went wrong */
    public record Progress(boolean finished, boolean queued, long doneBytes, long totalBytes, String problem) {
        static final Progress QUEUED = new Progress(false, true, 0, 0, "");

        static Progress ended(String problem) {
            return new Progress(true, false, 0, 0, problem);
        }
    }

    private final PatchOrder order;
    private final LongSupplier steadyMillis;
    private final long orderedAtMillis;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile long askedAtMillis;
    private volatile boolean displaced;
    private volatile Progress progress = Progress.QUEUED;

    PatchJob(PatchOrder order, LongSupplier steadyMillis) {
        this.order = order;
        this.steadyMillis = steadyMillis;
        this.orderedAtMillis = steadyMillis.getAsLong();
        this.askedAtMillis = orderedAtMillis;
    }

    PatchOrder order() {
        return order;
    }

    Progress progress() {
        return progress;
    }

    /** Keeps the job alive, and waits a while for its end. */
    Progress await(long millis) throws InterruptedException {
        askedAtMillis = steadyMillis.getAsLong();
        boolean _ = ended.await(millis, TimeUnit.MILLISECONDS);
        return progress;
    }

    void advance(long doneBytes, long totalBytes) {
        progress = new Progress(false, false, doneBytes, totalBytes, "");
    }

    void end(String problem) {
        progress = Progress.ended(problem);
        ended.countDown();
    }

    boolean isAbandoned() {
        return steadyMillis.getAsLong() - askedAtMillis
                > (order.background() ? BACKGROUND_ABANDONED_MILLIS : ABANDONED_MILLIS);
    }

    /** Ends a background job, because somebody waits for another one. */
    void displace() {
        displaced = true;
    }

    boolean isDisplaced() {
        return displaced;
    }

    boolean isLate() {
        return order.urgent() && steadyMillis.getAsLong() - orderedAtMillis > URGENT_MILLIS;
    }

    /** @throws CancellationException if the encoding must end */
    void requireWanted() {
        if (displaced || isAbandoned() || isLate()) {
            throw new CancellationException();
        }
    }
}
