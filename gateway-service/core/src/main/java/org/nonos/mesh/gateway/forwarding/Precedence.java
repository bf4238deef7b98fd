package org.nonos.mesh.gateway.forwarding;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.fee.Fares;

/**
 * Whose turn it is on a link, by fare. While both wait, free cells get a quarter and paid ones the rest, which fares 1, 2 and
 * 3 share as 1:2:4; what one leaves goes to the others (stride scheduling: Waldspurger and Weihl 1995). Within a fare, the
 * circuit that was quietest of late goes first.
 */
final class Precedence {

    /** For each free cell. */
    private static final int PAID_CELLS = 3;

    private static final Comparator<CircuitPort> QUIETEST = Comparator.comparingDouble(port -> port.rank);

    private final PriorityQueue<CircuitPort> free = new PriorityQueue<>(QUIETEST);

    /** Fare 1 first; empty until one is paid, as on most links. */
    private List<PriorityQueue<CircuitPort>> paid = List.of();

    private final long[] passes = new long[Fares.HIGHEST];
    private long lastPass;
    private int paidPorts;

    /** Paid cells that went while free ones waited, less three for each free one that went while paid ones did. */
    private int paidLead;

    void add(CircuitPort port) {
        if (port.precedence == 0) {
            free.add(port);
            return;
        }
        if (paid.isEmpty()) {
            paid = Stream.generate(() -> new PriorityQueue<>(QUIETEST))
                    .limit(Fares.HIGHEST)
                    .toList();
        }
        // Who has been away has saved nothing up.
        passes[port.precedence - 1] = Math.max(passes[port.precedence - 1], lastPass);
        paid.get(port.precedence - 1).add(port);
        paidPorts++;
    }

    /** One that was added, with the precedence that it had then. */
    void remove(CircuitPort port) {
        if (port.precedence == 0) {
            free.remove(port);
        } else {
            paid.get(port.precedence - 1).remove(port);
            paidPorts--;
        }
    }

    /** Takes out the one whose turn it is. */
    @Nullable
    CircuitPort poll() {
        if (paidPorts == 0 || paidLead >= 0 && !free.isEmpty()) {
            return free.poll();
        }
        int next = -1;
        for (int at = 0; at < passes.length; at++) {
            next = !paid.get(at).isEmpty() && (next < 0 || passes[at] <= passes[next]) ? at : next;
        }
        lastPass = passes[next];
        paidPorts--;
        return paid.get(next).poll();
    }

    /** The port of the last {@link #poll} has had its turn. */
    void went(CircuitPort port, int cells) {
        if (port.precedence == 0) {
            paidLead -= paidPorts > 0 ? PAID_CELLS * cells : 0;
        } else {
            paidLead += free.isEmpty() ? 0 : cells;
            passes[port.precedence - 1] += (long) cells << Fares.HIGHEST - port.precedence;
        }
    }

    boolean isEmpty() {
        return paidPorts == 0 && free.isEmpty();
    }
}
