package org.nonos.mesh.apps.sharing.zone;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.nonos.mesh.simulation.VirtualTime;

/** Runs work on the calling thread. Waiting lets virtual time pass. */
public record InlineExecutor(VirtualTime time) implements ZoneExecutor {
    @Override
    public void execute(Runnable work) {
        work.run();
    }

    @Override
    public void afterMillis(long delayMillis, Runnable action) {
        time.afterMillis(delayMillis, action);
    }

    @Override
    public <T> Mailbox<T> newMailbox() {
        Queue<T> items = new ArrayDeque<>();
        return new Mailbox<>() {
            @Override
            public void put(T item) {
                items.add(item);
            }

            @Override
            public T take() {
                return take(Intervals.HOUR).orElseThrow(() -> new AssertionError("nothing came for an hour"));
            }

            @Override
            public Optional<T> take(long timeoutMillis) {
                long untilMillis = time.nowMillis() + timeoutMillis;
                while (items.isEmpty() && time.nowMillis() < untilMillis) {
                    time.passMillis(1);
                }
                return Optional.ofNullable(items.poll());
            }
        };
    }
}
