package org.nonos.mesh.trust.fee;

import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A wish for money in the place of units.
 *
 * @param incoming whether this node is to pay
 * @param proof of the payment, empty without one; may be money itself, so it is shown to nobody
 * @param paidAtMillis when this node began to pay it; else 0
 */
public record Bill(
        BillId id,
        NodeId peer,
        boolean incoming,
        State state,
        long units,
        Price price,
        String request,
        String proof,
        long madeAtMillis,
        long paidAtMillis) {

    /** Stored by name. */
    public enum State {
        /** The wallet is asked for a request. */
        DRAFTED,
        OPEN,
        /** The wallet is asked to pay. */
        PAYING,
        /** The creditor has the proof, or is being sent it. */
        CHECKING,
        PAID,
        /** By the debtor's wallet, or by the creditor's. */
        REFUSED,
        LAPSED
    }

    /** In the currency's smallest coin. */
    public long amount() {
        return price.of(units);
    }

    boolean isOver() {
        return state == State.PAID || state == State.LAPSED;
    }

    /** Money may be on its way. */
    boolean isUnderWay() {
        return state == State.PAYING || state == State.CHECKING;
    }

    Bill in(State next) {
        return new Bill(
                id,
                peer,
                incoming,
                next,
                units,
                price,
                request,
                next == State.PAID ? "" : proof,
                madeAtMillis,
                paidAtMillis);
    }

    Bill asking(String made) {
        return new Bill(id, peer, incoming, State.OPEN, units, price, made, proof, madeAtMillis, paidAtMillis);
    }

    Bill payingSince(long wallMillis) {
        return new Bill(id, peer, incoming, State.PAYING, units, price, request, proof, madeAtMillis, wallMillis);
    }

    Bill provedBy(String shown) {
        return new Bill(id, peer, incoming, State.CHECKING, units, price, request, shown, madeAtMillis, paidAtMillis);
    }

    Write row() {
        ByteWriter out = new ByteWriter()
                .bytes32(peer.key())
                .u8(incoming ? 1 : 0)
                .text(state.name())
                .u63(units);
        price.write(out).text(request).text(proof).i64(madeAtMillis).i64(paidAtMillis);
        return Write.put(FeeCore.BILLS, id.toArray(), out.toArray());
    }

    static Decoded<Bill> ofRow(byte[] key, byte[] value) {
        return BillId.of(key).then(id -> {
            ByteReader in = new ByteReader(value);
            Bill bill = new Bill(
                    id,
                    new NodeId(in.bytes32()),
                    in.u8() == 1,
                    in.named(State.values()),
                    in.u63(),
                    Price.read(in),
                    in.text(FeeMessage.MAX_REQUEST_BYTES),
                    in.text(FeeMessage.MAX_PROOF_BYTES),
                    in.i64(),
                    in.i64());
            return in.finish(() -> bill);
        });
    }

    @Override
    public String toString() {
        return "Bill[" + id.hex() + ", " + state + "]";
    }
}
