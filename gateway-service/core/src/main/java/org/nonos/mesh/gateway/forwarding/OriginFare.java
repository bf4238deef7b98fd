package org.nonos.mesh.gateway.forwarding;

import org.nonos.mesh.protocol.fee.FareOrder;

/** What the origin of a circuit is to pay, and what its hops have confirmed. */
final class OriginFare {

    /** Units that the circuits of one order may still spend. */
    static final class Budget {
        long left;

        Budget(long units) {
            this.left = units;
        }
    }

    final FareOrder order;
    final Budget budget;
    final PortFare.Payer payer;

    /** By hop, the shares that it says it gets. */
    final int[] confirmed;

    /** By hop, how many more confirmations it may send: each costs a cell, and could carry a signal. */
    final int[] confirmationsLeft;

    long spentUnits;

    /** When all paid hops must have confirmed; never while they have. */
    long confirmByMillis = Long.MAX_VALUE;

    /** The next offer waits for this time, and until the circuit has carried so many bytes. */
    long offerAtMillis;

    long offerAtBytes;

    OriginFare(Circuit.Origin origin, FareOrder order, Budget budget) {
        this.order = order;
        this.budget = budget;
        this.payer = new PortFare.Payer(origin.streamPort(), this);
        this.confirmed = new int[origin.layers.hops()];
        this.confirmationsLeft = new int[confirmed.length];
    }

    int paidHops() {
        return payer.terms.shares();
    }

    /** Answers as much of it as the budget has. */
    long spend(long units) {
        long granted = Math.min(units, budget.left);
        budget.left -= granted;
        spentUnits += granted;
        return granted;
    }

    /** The first hop that is paid for and has not confirmed its shares; -1 for none. */
    int unconfirmedHop() {
        for (int hop = 0; hop < paidHops(); hop++) {
            if (confirmed[hop] < paidHops() - hop) {
                return hop;
            }
        }
        return -1;
    }
}
