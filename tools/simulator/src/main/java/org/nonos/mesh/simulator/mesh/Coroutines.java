package org.nonos.mesh.simulator.mesh;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.simulation.SimulatedProcess;

/**
 * Runs blocking code in virtual time. Each task has a thread, but only one of them or the simulation runs at any moment, so a seed still
 * decides everything. Tasks reach the rest of the node through timers alone.
 */
final class Coroutines implements Executor {
    private final SimulatedProcess process;
    private final Cryptography cryptography;

    /** Who waits for the running task to block or end; the simulation is at the bottom. */
    private final Deque<Semaphore> callers = new ArrayDeque<>();

    private final Set<Thread> threads = new HashSet<>();
    private @Nullable Throwable failure;

    /** Unwinds a task whose node has died. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    Coroutines(SimulatedProcess process, Cryptography cryptography) {
        this.process = process;
        this.cryptography = cryptography;
    }

    /** Returns when the task first blocks, or ends. */
    @Override
    public void execute(Runnable task) {
        Thread thread = Thread.ofVirtual().unstarted(() -> run(task));
        threads.add(thread);
        switchTo(thread::start);
    }

    private void run(Runnable task) {
        try {
            cryptography.within(() -> {
                task.run();
                return true;
            });
        } catch (Killed | ZoneFailure e) {
            // A real node logs a failed upkeep, and tries again.
        } catch (RuntimeException | Error e) {
            failure = e;
        } finally {
            threads.remove(Thread.currentThread());
            callers.pop().release();
        }
    }

    private void switchTo(Runnable wake) {
        Semaphore turn = new Semaphore(0);
        callers.push(turn);
        wake.run();
        turn.acquireUninterruptibly();
        if (failure != null) {
            throw new IllegalStateException("a blocking task failed", failure);
        }
    }

    void kill() {
        List.copyOf(threads).forEach(thread -> switchTo(thread::interrupt));
    }

    /** For one waiting task at a time; only {@code add} and the timed {@code poll} know of virtual time. */
    <T> BlockingQueue<T> newQueue() {
        return new Mailbox<>();
    }

    private final class Mailbox<T> extends LinkedBlockingQueue<T> {
        private static final long serialVersionUID = 1L;

        private @Nullable Semaphore waiter;

        @Override
        public boolean add(T item) {
            wakeAfter(0);
            return super.add(item);
        }

        @Override
        public @Nullable T poll(long timeout, TimeUnit unit) {
            if (isEmpty()) {
                Semaphore turn = new Semaphore(0);
                waiter = turn;
                wakeAfter(unit.toMicros(timeout));
                callers.pop().release();
                try {
                    turn.acquire();
                } catch (InterruptedException e) {
                    throw new Killed();
                }
            }
            return poll();
        }

        private void wakeAfter(long micros) {
            Semaphore turn = waiter;
            process.after(micros, () -> {
                if (turn != null && turn.equals(waiter)) {
                    waiter = null;
                    switchTo(turn::release);
                }
            });
        }
    }
}
