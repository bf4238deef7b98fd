package org.nonos.mesh.gossip;

import java.util.ArrayDeque;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Effects;

/**
 * What is to be done when, and the wake-ups that it takes. Tasks of one time run in the order in which they were added. Each
 * belongs to an object of a bounded table, so the agenda is bounded too. An empty agenda asks for no wake-up.
 */
final class Agenda {

    /** Something due. */
    @FunctionalInterface
    interface Task {
        void run(long now, Effects<GossipEffect> out);
    }

    /** A task that runs once, at the earliest time for which it was set, and can then be set again. */
    final class Alarm {
        private final Task task;
        private @Nullable Entry entry;

        private Alarm(Task task) {
            this.task = task;
        }

        void setBy(long atMillis) {
            if (entry == null || entry.task == null || atMillis < entry.atMillis) {
                cancel();
                entry = enter(atMillis, task);
            }
        }

        boolean isSet() {
            return entry != null && entry.task != null;
        }

        void cancel() {
            if (entry != null) {
                entry.task = null;
            }
        }
    }

    private static final class Entry {
        final long atMillis;
        final long order;

        /** Null once it has run or was cancelled. */
        @Nullable
        Task task;

        Entry(long atMillis, long order, Task task) {
            this.atMillis = atMillis;
            this.order = order;
            this.task = task;
        }
    }

    private final PriorityQueue<Entry> entries = new PriorityQueue<>(
            (a, b) -> a.atMillis == b.atMillis ? Long.compare(a.order, b.order) : Long.compare(a.atMillis, b.atMillis));

    /** Times of the wake-ups that were asked for and are still to come, the soonest first. */
    private final ArrayDeque<Long> wakeUps = new ArrayDeque<>();

    private long order;

    void add(long atMillis, Task task) {
        enter(atMillis, task);
    }

    Alarm alarm(Task task) {
        return new Alarm(task);
    }

    void runDue(long now, Effects<GossipEffect> out) {
        while (!entries.isEmpty() && entries.element().atMillis <= now) {
            Entry due = entries.remove();
            Task task = due.task;
            due.task = null;
            if (task != null) {
                task.run(now, out);
            }
        }
    }

    /** Asks for a wake-up, unless one comes in time anyway. */
    void planWakeUp(long now, Effects<GossipEffect> out) {
        while (!entries.isEmpty() && entries.element().task == null) {
            entries.remove();
        }
        while (!wakeUps.isEmpty() && wakeUps.getFirst() <= now) {
            wakeUps.removeFirst();
        }
        Entry next = entries.peek();
        if (next != null && (wakeUps.isEmpty() || next.atMillis < wakeUps.getFirst())) {
            wakeUps.addFirst(next.atMillis);
            out.add(new GossipEffect.Wake(next.atMillis - now));
        }
    }

    private Entry enter(long atMillis, Task task) {
        Entry entry = new Entry(atMillis, order++, task);
        entries.add(entry);
        return entry;
    }
}
