package org.nonos.mesh.gateway.link;

import org.nonos.mesh.onion.cell.Cell;

/**
 * Says how many cells a link's socket may take. A socket's own limit is 64 KiB, which is eight seconds of a line of 64 kbit/s, and no
 * cell can overtake those bytes. A slow link therefore keeps only about what TCP will send next in its socket.
 *
 * @param unsentBytes how much the socket holds that it has never sent
 * @param windowBytes TCP's congestion window
 * @param bytesPerSecond TCP's pacing rate
 */
public record SendRoom(long unsentBytes, long windowBytes, long bytesPerSecond) {

    private static final int QUEUES_PER_SECOND = 4;
    private static final long MAX_WAIT_MILLIS = 100;

    /** Returns how many cells fit now, which may be none. */
    public int cells() {
        long limitBytes = Math.max(Cell.CELL_BYTES, Math.min(windowBytes, bytesPerSecond / QUEUES_PER_SECOND));
        return Math.clamp(Math.ceilDiv(limitBytes - unsentBytes, Cell.CELL_BYTES), 0, Integer.MAX_VALUE);
    }

    /** Returns when to look again, which is before the socket can have sent half of its bytes. */
    public long waitMillis() {
        return Math.clamp(500 * unsentBytes / Math.max(1, bytesPerSecond), 1, MAX_WAIT_MILLIS);
    }
}
