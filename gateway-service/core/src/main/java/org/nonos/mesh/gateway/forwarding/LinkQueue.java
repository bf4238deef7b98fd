package org.nonos.mesh.gateway.forwarding;

import java.util.ArrayDeque;
import java.util.Arrays;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellArena;

/**
 * Cells that wait for one link. The link's own cells go first, then the circuits that were quietest of late, a few cells
 * at a turn: so a busy circuit holds up nobody (Tang and Goldberg 2010, as in Tor). Fares buy {@link Precedence}.
 */
final class LinkQueue {

    private static final int TURN_CELLS = 8;
    /** A paid cell that waits for longer finds the link congested. */
    private static final int PAID_WAIT_MILLIS = 100;

    /** Of the link itself: DESTROY and the like. */
    static final int MAX_CONTROL_CELLS = 4_096;

    /** What follows the first 64 bytes in all such cells that this node makes. */
    private static final byte[] ZERO_TAIL = new byte[Cell.CELL_BYTES - 64];

    private final CellArena arena;
    private final int maxCellsPerCircuit;
    /**
     * Without the zeros at their ends: of 4,096 bytes these cells use a few dozen, and a peer that reads nothing can make as
     * many wait as may.
     */
    private final ArrayDeque<byte[]> control = new ArrayDeque<>();

    private int controlBytes;
    private final Precedence ports = new Precedence();
    private boolean congested;

    LinkQueue(CellArena arena, int maxCellsPerCircuit) {
        this.arena = arena;
        this.maxCellsPerCircuit = maxCellsPerCircuit;
    }

    /** A cell whose head is complete, and whose buffer is the queue's from now on; false when too many wait. */
    boolean control(byte[] cell) {
        boolean fits = control.size() < MAX_CONTROL_CELLS;
        if (fits) {
            byte[] kept = Arrays.copyOf(cell, used(cell));
            controlBytes += kept.length;
            control.add(kept);
        }
        arena.give(cell);
        return fits;
    }

    private static int used(byte[] cell) {
        int tail = cell.length - ZERO_TAIL.length;
        int used = Arrays.equals(cell, tail, cell.length, ZERO_TAIL, 0, ZERO_TAIL.length) ? tail : cell.length;
        while (used > Cell.HEAD_BYTES && cell[used - 1] == 0) {
            used--;
        }
        return used;
    }

    private byte[] nextControl() {
        byte[] kept = control.remove();
        controlBytes -= kept.length;
        byte[] cell = arena.take();
        System.arraycopy(kept, 0, cell, 0, kept.length);
        Arrays.fill(cell, kept.length, cell.length, (byte) 0);
        return cell;
    }

    /** What cells of the link itself take while they wait. */
    int controlBytes() {
        return controlBytes;
    }

    /** A cell of a circuit, whose id it gets when it goes; false when as many of that circuit wait as may. */
    boolean add(CircuitPort port, byte[] cell, long nowMillis) {
        if (port.waiting() >= maxCellsPerCircuit) {
            return false;
        }
        port.add(cell, nowMillis);
        if (!port.queued) {
            port.queued = true;
            ports.add(port);
        }
        return true;
    }

    /** The port's cells have the precedence of that fare from now on; answers whether that is any. */
    boolean rank(CircuitPort port, int fare) {
        if (port.queued && port.precedence != fare) {
            ports.remove(port);
            port.precedence = fare;
            ports.add(port);
        }
        port.precedence = fare;
        return fare > 0;
    }

    /** Whether a cell that others paid for has had to wait since the last call. */
    boolean takeCongested() {
        boolean was = congested;
        congested = false;
        return was;
    }

    /** The circuit is gone, and what waits of it. */
    void drop(CircuitPort port) {
        for (byte[] cell = port.poll(); cell != null; cell = port.poll()) {
            arena.give(cell);
        }
        if (port.queued) {
            port.queued = false;
            ports.remove(port);
        }
    }

    /** Fills {@code into} with up to {@code maxCells} of what goes next; answers how many. */
    int take(byte[][] into, int maxCells, long nowMillis) {
        int taken = 0;
        while (taken < maxCells && !control.isEmpty()) {
            into[taken++] = nextControl();
        }
        while (taken < maxCells) {
            CircuitPort port = ports.poll();
            if (port == null) {
                break;
            }
            if (port.precedence > 0 && port.role != CircuitPort.Role.ORIGIN) {
                congested |= nowMillis - port.account.oldestMillis() > PAID_WAIT_MILLIS;
            }
            int before = taken;
            int end = Math.min(maxCells, taken + TURN_CELLS);
            for (byte[] cell = port.poll(); cell != null; cell = taken < end ? port.poll() : null) {
                Cell.setCircuitId(cell, port.id());
                into[taken++] = cell;
            }
            port.went(taken - before, nowMillis);
            ports.went(port, taken - before);
            port.queued = port.waiting() > 0;
            if (port.queued) {
                ports.add(port);
            }
        }
        return taken;
    }

    boolean isEmpty() {
        return control.isEmpty() && ports.isEmpty();
    }
}
