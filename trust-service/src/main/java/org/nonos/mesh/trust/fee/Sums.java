package org.nonos.mesh.trust.fee;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * All that one node has ever come to owe another, in units. Each sum only grows: a debt shrinks because the other node's sums
 * grow. So a cheque that is lost, repeated or late does no harm.
 *
 * @param carried for cells
 * @param proofs for receipts that the other brought first
 * @param cleared by locks of rings
 * @param settled for money that it was paid
 * @param forgiven of the other's debt, as that faded
 */
record Sums(long carried, long proofs, long cleared, long settled, long forgiven) {

    static final Sums NONE = new Sums(0, 0, 0, 0, 0);

    /** 24 petabytes over three nodes; all accounts together stay far below 2⁶³. */
    static final long MOST = 1L << 44;

    Sums {
        carried = Math.clamp(carried, 0, MOST);
        proofs = Math.clamp(proofs, 0, MOST);
        cleared = Math.clamp(cleared, 0, MOST);
        settled = Math.clamp(settled, 0, MOST);
        forgiven = Math.clamp(forgiven, 0, MOST);
    }

    long total() {
        return carried + proofs + cleared + settled + forgiven;
    }

    Sums plusCarried(long units) {
        return new Sums(carried + units, proofs, cleared, settled, forgiven);
    }

    Sums plusProofs(long units) {
        return new Sums(carried, proofs + units, cleared, settled, forgiven);
    }

    Sums plusCleared(long units) {
        return new Sums(carried, proofs, cleared + units, settled, forgiven);
    }

    Sums plusSettled(long units) {
        return new Sums(carried, proofs, cleared, settled + units, forgiven);
    }

    Sums plusForgiven(long units) {
        return new Sums(carried, proofs, cleared, settled, forgiven + units);
    }

    /** Of each sum, the larger. */
    Sums max(Sums other) {
        return new Sums(
                Math.max(carried, other.carried),
                Math.max(proofs, other.proofs),
                Math.max(cleared, other.cleared),
                Math.max(settled, other.settled),
                Math.max(forgiven, other.forgiven));
    }

    boolean covers(Sums other) {
        return max(other).equals(this);
    }

    ByteWriter write(ByteWriter out) {
        return out.u63(carried).u63(proofs).u63(cleared).u63(settled).u63(forgiven);
    }

    static Sums read(ByteReader in) {
        return new Sums(units(in), units(in), units(in), units(in), units(in));
    }

    /** Refuses "too-many-units". */
    static long units(ByteReader in) {
        long units = in.u63();
        if (units > MOST) {
            in.fail("too-many-units", "a sum has at most 2^44 units");
        }
        return units;
    }
}
