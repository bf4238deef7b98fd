package org.nonos.mesh.gateway.forwarding;

import java.util.ArrayDeque;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Knows whether bytes are trickling through a slow line, so that an answer may be waiting behind them. Silence then says
 * nothing about a hop. Any peer or destination can make the line look slow, so all who wait longer for this reason have a limit.
 */
public final class SlowLineDetector {

    /** The line counts as slow for this long after the last sign. TCP can pause for seconds on such a line. */
    public static final long HOLD_MILLIS = 10_000;

    /** The signs are passed on at most this often. */
    private static final long REPORT_MILLIS = 1_000;

    /** This time for a cell makes 40 kB/s. */
    private static final long SLOW_CELL_MILLIS = 100;

    /** A longer run of cells ends because the circuit's window is used up. */
    private static final int MAX_RUN_CELLS = 16;

    /** A line that brings this many cells in a second is not slow, whatever single paths do. */
    private static final int FAST_CELLS = 32;

    /** A handshake is one cell in each direction, so a line that completes this many within a second is faster than 128 kbit/s. */
    private static final int FAST_HANDSHAKES = 6;

    /** After {@link #FAST_HANDSHAKES} quick handshakes, this node's own line counts as fast for this long, so any slowness is another node's. */
    private static final long FAST_MILLIS = 30_000;

    private final Circuits circuits;

    /** Holds the times at which the latest answered handshakes were sent. */
    private final ArrayDeque<Long> askedAtMillis = new ArrayDeque<>();

    private long fastUntilMillis = Long.MIN_VALUE;
    private long untilMillis = Long.MIN_VALUE;
    private long reportAtMillis = Long.MIN_VALUE;
    private long confirmUntilMillis = Long.MIN_VALUE;
    private long second;
    private int cellsInSecond;

    SlowLineDetector(Circuits circuits) {
        this.circuits = circuits;
    }

    boolean isSlow() {
        return circuits.nowMillis < untilMillis;
    }

    /** Takes a DATA cell of a circuit that starts here. A full cell is part of a longer message, so the next one is on its way. */
    void data(Circuit.Origin origin, boolean full) {
        long nowMillis = circuits.nowMillis;
        cellsInSecond = nowMillis / 1_000 == second ? cellsInSecond + 1 : 1;
        second = nowMillis / 1_000;
        if (cellsInSecond >= FAST_CELLS) {
            untilMillis = Long.MIN_VALUE;
            confirmUntilMillis = Long.MIN_VALUE;
        }
        long gapMillis = nowMillis - origin.dataAtMillis;
        if (origin.runCells > 0 && gapMillis >= SLOW_CELL_MILLIS) {
            if (origin.runCells <= MAX_RUN_CELLS && gapMillis >= origin.runCells * SLOW_CELL_MILLIS) {
                // One pause can be a lost packet.
                if (nowMillis < confirmUntilMillis) {
                    noticed();
                }
                confirmUntilMillis = nowMillis + HOLD_MILLIS;
            }
            origin.runCells = 0;
        }
        origin.runCells = full ? Math.min(origin.runCells, MAX_RUN_CELLS) + 1 : 0;
        origin.dataAtMillis = nowMillis;
    }

    /** Counts an answered handshake as evidence of a fast line. Without such evidence, one slow peer would make all its neighbours behave as if they were slow. */
    void hopAnswered(long roundTripMillis) {
        long nowMillis = circuits.nowMillis;
        askedAtMillis.add(nowMillis - roundTripMillis);
        askedAtMillis.removeIf(atMillis -> nowMillis - atMillis > 1_000);
        if (askedAtMillis.size() >= FAST_HANDSHAKES) {
            askedAtMillis.clear();
            fastUntilMillis = nowMillis + FAST_MILLIS;
        }
    }

    /** A slow client of this relay says nothing about the relay's own line, so only the first hops of its circuits count. */
    void trickles(NodeId peer) {
        circuits.emit(new ForwardingEffect.LinkSlow(peer));
        if (circuits.origins.values().stream()
                .anyMatch(origin -> origin.streamPort().link.peer.equals(peer))) {
            noticed();
        }
    }

    private void noticed() {
        long nowMillis = circuits.nowMillis;
        untilMillis = nowMillis + HOLD_MILLIS;
        if (nowMillis >= reportAtMillis) {
            reportAtMillis = nowMillis + REPORT_MILLIS;
            circuits.emit(new ForwardingEffect.LineSlow(nowMillis >= fastUntilMillis));
        }
    }
}
