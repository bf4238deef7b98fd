package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.web.PausingBody;

/** Limits how many shares are written at once. A share that waits for a place ends the uploads that have paused for long. */
final class WriterPlaces {

    private static final int MAX_WAITING = 64;
    private static final long RECHECK_SECONDS = 1;

    private final Semaphore places;
    private final Set<PausingBody> writing = ConcurrentHashMap.newKeySet();

    /** Shares queue here in their order, and only the first of them waits for a place. */
    private final Semaphore queue = new Semaphore(1, true);

    WriterPlaces(int count) {
        this.places = new Semaphore(count);
    }

    /** @throws CallFailure if too many shares are waiting already */
    void requireShortQueue() {
        if (queue.getQueueLength() >= MAX_WAITING - 1) {
            throw CallFailure.busy(MAX_WAITING + " shares are waiting on this node; try again later.");
        }
    }

    /** Blocks until the upload has a place. {@link #leave} must follow. */
    void take(PausingBody body) {
        queue.acquireUninterruptibly();
        try {
            while (!places.tryAcquire(RECHECK_SECONDS, TimeUnit.SECONDS)) {
                writing.forEach(PausingBody::endIfPaused);
            }
            writing.add(body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CallFailure.away("The node is stopping.");
        } finally {
            queue.release();
        }
    }

    void leave(PausingBody body) {
        writing.remove(body);
        places.release();
    }
}
