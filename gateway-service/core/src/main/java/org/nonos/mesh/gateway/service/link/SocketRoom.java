package org.nonos.mesh.gateway.service.link;

import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.nonos.mesh.gateway.link.SendRoom;

/** Keeps the {@link SendRoom} of one link up to date. Any thread may read the room, and the link's event loop does the rest. */
final class SocketRoom {

    /** A connection's first window has room for this many cells. */
    private static final int FIRST_CELLS = 4;

    /** A socket that needs this long to make room, and then does, sends over a slow line. */
    private static final long SLOW_MILLIS = 400;

    /** A longer wait is a peer that does not read, and gets one look in this time. */
    private static final long STUCK_MILLIS = 500;

    private final Channel channel;
    private final CongestionControl congestion;
    private final LongSupplier clock;
    private final Runnable hasRoomAgain;
    private volatile int cells = FIRST_CELLS;
    private boolean waiting;

    SocketRoom(Channel channel, CongestionControl congestion, LongSupplier clock, Runnable hasRoomAgain) {
        this.channel = channel;
        this.congestion = congestion;
        this.clock = clock;
        this.hasRoomAgain = hasRoomAgain;
    }

    int cells() {
        return cells;
    }

    /** Is called when the socket has taken a batch of cells. A link that has proved fast spares the system call. */
    void written() {
        PacedWrites writes = channel.pipeline().get(PacedWrites.class);
        if (writes != null && writes.isFast()) {
            cells = Integer.MAX_VALUE;
        } else if (!waiting) {
            look(clock.getAsLong());
        }
    }

    private void look(long sinceMillis) {
        Optional<SendRoom> room = NativeSockets.sendRoom(channel);
        if (room.filter(it -> it.cells() == 0).isPresent() && congestion.heldBack(clock.getAsLong())) {
            room = NativeSockets.sendRoom(channel);
        }
        boolean waited = waiting;
        long waitedMillis = clock.getAsLong() - sinceMillis;
        cells = room.map(SendRoom::cells).orElse(Integer.MAX_VALUE);
        waiting = cells == 0;
        if (waiting) {
            long pauseMillis = Math.max(room.orElseThrow().waitMillis(), Math.min(STUCK_MILLIS, waitedMillis / 8));
            channel.eventLoop().schedule(() -> look(sinceMillis), pauseMillis, TimeUnit.MILLISECONDS);
        } else if (waited) {
            if (waitedMillis >= SLOW_MILLIS) {
                channel.pipeline().fireUserEventTriggered(Trickle.WRITES);
            }
            hasRoomAgain.run();
        }
    }
}
