package org.nonos.mesh.simulator.mesh;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.simulation.VirtualTime;

/**
 * One direction of a node's slow access line. The links that cross it take turns packet by packet, as TCP connections do, and each keeps its
 * own order. A cell therefore waits behind all that its link's socket has taken before it.
 */
final class NarrowLine {

    /** On Linux, a slow link keeps about two cells in its socket. */
    static final int SHORT_SOCKET_BYTES = 8 * 1024;

    /** A socket that is not kept short holds this much together with one batch. */
    static final int LONG_SOCKET_BYTES = 128 * 1024;

    private static final int PACKET_BYTES = 1_448;

    /** Ethernet, IP and TCP add this to each packet. */
    private static final int HEADER_BYTES = 66;

    private final VirtualTime time;
    private final long bytesPerSecond;
    private final Map<SimulatedLink, Queue<Message>> queues = new LinkedHashMap<>();
    private final int socketBytes;
    private boolean busy;
    private long carriedBytes;
    private long cellBytes;

    private static final class Message {
        final Runnable passed;
        int leftBytes;

        Message(int bytes, Runnable passed) {
            this.leftBytes = bytes;
            this.passed = passed;
        }
    }

    NarrowLine(VirtualTime time, int kilobits, int socketBytes) {
        this.socketBytes = socketBytes;
        this.time = time;
        this.bytesPerSecond = 125L * kilobits;
    }

    void send(SimulatedLink link, int bytes, boolean isCell, Runnable passed) {
        cellBytes += isCell ? bytes : 0;
        queues.computeIfAbsent(link, _ -> new ArrayDeque<>()).add(new Message(bytes, passed));
        if (!busy) {
            nextPacket();
        }
    }

    private void nextPacket() {
        busy = !queues.isEmpty();
        if (!busy) {
            return;
        }
        SimulatedLink link = queues.keySet().iterator().next();
        Queue<Message> queue = Objects.requireNonNull(queues.remove(link));
        List<Runnable> passed = new ArrayList<>();
        int bytes = 0;
        while (bytes < PACKET_BYTES && !queue.isEmpty()) {
            Message message = queue.element();
            int part = Math.min(PACKET_BYTES - bytes, message.leftBytes);
            bytes += part;
            message.leftBytes -= part;
            if (message.leftBytes == 0) {
                passed.add(queue.remove().passed);
            }
        }
        if (!queue.isEmpty()) {
            queues.put(link, queue);
        }
        carriedBytes += bytes + HEADER_BYTES;
        time.after(1_000_000L * (bytes + HEADER_BYTES) / bytesPerSecond, () -> {
            passed.forEach(Runnable::run);
            nextPacket();
        });
    }

    /** Returns how many cells a socket takes that has this much unsent. */
    int roomCells(int unsentBytes) {
        return Math.ceilDiv(socketBytes - unsentBytes, Cell.CELL_BYTES);
    }

    /** Counts the bytes of cells alone, with their share of the packets' headers. */
    long cellBytes() {
        return cellBytes * (PACKET_BYTES + HEADER_BYTES) / PACKET_BYTES;
    }

    /** Counts packets with their headers. */
    long carriedBytes() {
        return carriedBytes;
    }
}
