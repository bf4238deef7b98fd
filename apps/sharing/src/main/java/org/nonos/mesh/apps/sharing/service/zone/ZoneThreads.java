package org.nonos.mesh.apps.sharing.service.zone;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneExecutor;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.kit.trace.TraceContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the roles' blocking work on virtual threads, and the timers that must not block. */
public final class ZoneThreads implements ZoneExecutor, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneThreads.class);

    final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofVirtual().name("mesh-zone-timer").factory(), new ThreadPoolExecutor.DiscardPolicy());

    private final ExecutorService workers = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("mesh-zone").factory());

    /** The threads that wait on a mailbox. Once this is closed, no timer would wake them. */
    private final Set<Thread> waiting = ConcurrentHashMap.newKeySet();

    ZoneThreads() {
        timer.setRemoveOnCancelPolicy(true);
    }

    @Override
    public void execute(Runnable work) {
        try {
            workers.execute(TraceContext.carry(() -> runLogged(work)));
        } catch (RejectedExecutionException e) {
            throw ZoneFailure.interrupted();
        }
    }

    @Override
    public void afterMillis(long delayMillis, Runnable action) {
        timer.schedule(() -> runLogged(action), delayMillis, TimeUnit.MILLISECONDS);
    }

    @Override
    public <T> Mailbox<T> newMailbox() {
        return new BlockingMailbox<>();
    }

    /** Until it is closed. */
    public void repeat(Runnable work, Duration pause) {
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
        waiting.forEach(Thread::interrupt);
    }

    private final class BlockingMailbox<T> implements Mailbox<T> {
        private final BlockingQueue<T> items = new LinkedBlockingQueue<>();

        @Override
        public void put(T item) {
            items.add(item);
        }

        @Override
        public T take() {
            return take(Long.MAX_VALUE).orElseThrow();
        }

        @Override
        public Optional<T> take(long timeoutMillis) {
            waiting.add(Thread.currentThread());
            try {
                if (workers.isShutdown()) {
                    throw ZoneFailure.interrupted();
                }
                return Optional.ofNullable(items.poll(timeoutMillis, TimeUnit.MILLISECONDS));
            } catch (InterruptedException e) {
                throw ZoneFailure.interrupted();
            } finally {
                waiting.remove(Thread.currentThread());
            }
        }
    }
}
