package org.nonos.mesh.trust.fee;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** What this node and one peer owe each other. Belongs to the {@link Ledger}, which alone changes it. */
final class Account {

    /** What this node owes. */
    Sums own = Sums.NONE;

    /** What the peer owes, as this node has counted. */
    Sums counted = Sums.NONE;

    /** The peer's last. */
    @Nullable
    Cheque cheque;

    /** By which its credit has grown. */
    long repaid;

    /** That it was last given. */
    long credit;

    long fadedAtMillis;

    Account(long wallMillis) {
        this.fadedAtMillis = wallMillis;
    }

    Sums signed() {
        return cheque == null ? Sums.NONE : cheque.statement().sums;
    }

    /** Signed or not. */
    Sums theirs() {
        return counted.max(signed());
    }

    /** What the peer owes, as far as this node knows; below 0 where it is owed. Credit is measured against this. */
    long claim() {
        return theirs().total() - own.total();
    }

    /** By cheques alone, so the peer's is its negative once both have the other's last. */
    long balance() {
        return signed().total() - own.total();
    }

    /** A peer can sign any sum, so no more of a claim is believed than it was given credit for. */
    long believed() {
        return Math.min(claim(), credit);
    }

    /** Returns the part of this node's debt that is for receipts. */
    long proofDebt() {
        return Math.max(0, Math.min(-claim(), own.proofs() - signed().proofs()));
    }

    /** What this node owes for other things than receipts: those cost nothing to make, and are paid in service only. */
    long firmDebt() {
        return -claim() - Math.max(0, own.proofs() - signed().proofs());
    }

    /** Likewise, what the peer has signed for and does not dispute, as it would a payment that was refused here. */
    long firmClaim() {
        Sums owed = cheque == null ? own : own.max(cheque.statement().seen);
        return signed().total() - owed.total() - Math.max(0, signed().proofs() - owed.proofs());
    }

    byte[] bytes() {
        ByteWriter out = counted.write(own.write(new ByteWriter()))
                .u63(repaid)
                .u63(credit)
                .i64(fadedAtMillis);
        return (cheque == null ? out : cheque.write(out)).toArray();
    }

    static Decoded<Account> read(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        Account account = new Account(0);
        account.own = Sums.read(in);
        account.counted = Sums.read(in);
        account.repaid = Sums.units(in);
        account.credit = Sums.units(in);
        account.fadedAtMillis = in.i64();
        account.cheque = in.remaining() > 0 ? Cheque.read(in) : null;
        return in.finish(() -> account);
    }
}
