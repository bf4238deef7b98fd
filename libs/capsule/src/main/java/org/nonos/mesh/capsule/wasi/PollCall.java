package org.nonos.mesh.capsule.wasi;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;

/** {@code poll_oneoff} in profile 2. Descriptors are always ready; if there are only timers, the clock jumps to the earliest. */
record PollCall(OpenFileTable table, GuestMemory memory, VirtualClock clock) {
    static final int SUBSCRIPTION_BYTES = 48;
    static final int EVENT_BYTES = 32;
    private static final int MAX_SUBSCRIPTIONS = 4_096;
    private static final int CLOCK = 0;
    private static final int READ = 1;
    private static final int WRITE = 2;

    // Offsets in a subscription.
    private static final int TYPE = 8;
    private static final int SOURCE = 16;
    private static final int TIMEOUT = 24;
    private static final int FLAGS = 40;

    /** Leaves room for the ticks that follow a sleep without end. */
    private static final long LATEST_NANOS = Long.MAX_VALUE / 2;

    private record Event(long userData, int type, int errno, long readableBytes, long dueNanos) {}
    /** Returns the number of events. */
    int poll(int subscriptions, int events, int count) {
        ErrnoException.require(count > 0 && count <= MAX_SUBSCRIPTIONS, Errno.INVAL);
        List<Event> awaited = IntStream.range(0, count)
                .mapToObj(i -> event(memory.struct(subscriptions + SUBSCRIPTION_BYTES * i, SUBSCRIPTION_BYTES)))
                .toList();
        clock.sleepUntil(awaited.stream().mapToLong(Event::dueNanos).min().orElseThrow());
        int fired = 0;
        for (Event event : awaited) {
            if (event.dueNanos <= clock.peek()) {
                memory.putLongs(
                        events + EVENT_BYTES * fired++,
                        event.userData,
                        event.errno | event.type << Short.SIZE,
                        event.readableBytes,
                        0);
            }
        }
        return fired;
    }

    private Event event(ByteBuffer subscription) {
        long userData = subscription.getLong(0);
        int type = subscription.get(TYPE);
        int source = subscription.getInt(SOURCE);
        ErrnoException.require(type >= CLOCK && type <= WRITE, Errno.INVAL);
        try {
            if (type == CLOCK) {
                VirtualClock.requireKnown(source);
                return new Event(userData, type, Errno.SUCCESS, 0, deadline(subscription));
            }
            OpenFile open = table.get(source).require(type == READ ? Rights.READ : Rights.WRITE);
            long readable = type == READ ? Math.max(0, open.inode.size() - open.position) : 0;
            return new Event(userData, type, Errno.SUCCESS, readable, clock.peek());
        } catch (ErrnoException e) {
            return new Event(userData, type, e.errno, 0, clock.peek());
        }
    }

    private long deadline(ByteBuffer subscription) {
        long timeout = subscription.getLong(TIMEOUT);
        boolean absolute = (subscription.get(FLAGS) & 1) != 0;
        long origin = absolute ? 0 : clock.peek();
        return timeout < 0 || timeout > LATEST_NANOS - origin ? LATEST_NANOS : origin + timeout;
    }
}
