package org.nonos.mesh.gateway.service.zone;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the roles' blocking work on virtual threads, and the timers that must not block. */
final class ZoneThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneThreads.class);

    final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofVirtual().name("mesh-zone-timer").factory(), new ThreadPoolExecutor.DiscardPolicy());

    private final ExecutorService workers = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("mesh-zone").factory());

    ZoneThreads() {
        timer.setRemoveOnCancelPolicy(true);
    }

    void execute(Runnable work) {
        try {
            workers.execute(() -> runLogged(work));
        } catch (RejectedExecutionException e) {
            throw ZoneFailure.interrupted();
        }
    }

    /** Until it is closed. */
    void repeat(Runnable work, Duration pause) {
        execute(() -> {
            while (!workers.isShutdown()) {
                runLogged(work);
                LockSupport.parkNanos(pause.toNanos());
            }
        });
    }

    private void runLogged(Runnable work) {
        try {
            work.run();
        } catch (ZoneFailure e) {
            if (!workers.isShutdown()) {
                LOG.warn("upkeep of a zone failed, and is tried again: {}", e.sentence());
            }
        } catch (RuntimeException e) {
            LOG.error("upkeep of a zone failed", e);
        }
    }

    @Override
    public void close() {
        workers.shutdownNow();
        timer.shutdownNow();
    }
}
