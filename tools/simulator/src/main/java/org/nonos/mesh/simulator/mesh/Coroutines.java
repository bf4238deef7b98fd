package org.nonos.mesh.simulator.mesh;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneExecutor;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.simulation.SimulatedProcess;

/**
 * Runs blocking code in virtual time. Each task has a thread, but only one of them or the simulation runs at any moment, so a seed still
 * decides everything. Tasks reach the rest of the node through timers alone.
 */
final class Coroutines implements ZoneExecutor {
    private final SimulatedProcess process;
    private final Cryptography cryptography;

    /** Who waits for the running task to block or end; the simulation is at the bottom. */
    private final Deque<Semaphore> callers = new ArrayDeque<>();

    private final Set<Thread> threads = new LinkedHashSet<>();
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

    @Override
    public void afterMillis(long delayMillis, Runnable action) {
        process.afterMillis(delayMillis, action);
    }

    @Override
    public <T> Mailbox<T> newMailbox() {
        return new TaskMailbox<>();
    }

    private final class TaskMailbox<T> implements Mailbox<T> {
        private final Queue<T> items = new ArrayDeque<>();
        private @Nullable Semaphore waiter;

        @Override
        public void put(T item) {
            items.add(item);
            wakeAfter(0);
        }

        @Override
        public T take() {
            suspendIfEmpty(OptionalLong.empty());
            return items.remove();
        }

        @Override
        public Optional<T> take(long timeoutMillis) {
            suspendIfEmpty(OptionalLong.of(TimeUnit.MILLISECONDS.toMicros(timeoutMillis)));
            return Optional.ofNullable(items.poll());
        }

        private void suspendIfEmpty(OptionalLong timeoutMicros) {
            if (items.isEmpty()) {
                Semaphore turn = new Semaphore(0);
                waiter = turn;
                timeoutMicros.ifPresent(this::wakeAfter);
                callers.pop().release();
                try {
                    turn.acquire();
                } catch (InterruptedException e) {
                    waiter = null;
                    throw new Killed();
                }
            }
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
