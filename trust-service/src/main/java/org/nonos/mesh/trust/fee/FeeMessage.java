package org.nonos.mesh.trust.fee;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** The frames of layer TRUST about fees. A peer is sent none but {@link Terms} until it has sent that itself. */
public sealed interface FeeMessage {

    int TERMS = 16;
    int CHEQUE = 17;
    int CLEAR = 18;
    int SEEK = 19;
    int FOUND = 20;
    int LOCK = 21;
    int CANCEL = 22;
    int UNLOCK = 23;
    int UNLOCKED = 24;
    int BILL = 25;
    int PAYMENT = 26;
    int QUITTANCE = 27;

    int MAX_PRICES = 4;
    int MAX_REQUEST_BYTES = 2_048;
    int MAX_PROOF_BYTES = 8_192;

    /**
     * @param first whether the sender knows nothing of the receiver's terms, and so asks for them
     * @param credit how much the receiver may owe the sender
     */
    record Terms(boolean first, long credit, List<Price> prices) implements FeeMessage {}

    /** The sender's own, or the receiver's last, shown back. */
    record ShownCheque(Cheque cheque) implements FeeMessage {}

    /** To a creditor: the sender wants to clear so much by a ring, and searches from its end. */
    record Clear(Bytes32 hash, long units) implements FeeMessage {}

    /**
     * One step of a search.
     *
     * @param fromDebtor whether the sender would come to owe the receiver; else the other way round
     * @param passOn whether the receiver is to ask its own peers
     */
    record Seek(Bytes32 hash, long units, boolean fromDebtor, boolean passOn) implements FeeMessage {}

    /** Answers a search from the debtor's end: the sender knows a way on. */
    record Found(Bytes32 hash) implements FeeMessage {}

    /** The sender will owe so much more if it is shown what hashes to that before the time, in milliseconds since 1970. */
    record Lock(Bytes32 hash, long units, long untilMillis) implements FeeMessage {}

    /** The sender will never claim the receiver's lock. */
    record Cancel(Bytes32 hash) implements FeeMessage {}

    record Unlock(Bytes32 preimage) implements FeeMessage {}

    /** Answers {@link Unlock}: the lock is paid, or there is none. */
    record Unlocked(Bytes32 hash) implements FeeMessage {}

    /** @param request how to pay: an invoice, a payment request, or the operator's words */
    record Billed(BillId bill, long units, Price price, String request) implements FeeMessage {}

    /** @param proof a preimage or a token; may be money itself */
    record Payment(BillId bill, String proof) implements FeeMessage {
        @Override
        public String toString() {
            return "Payment[" + bill.hex() + "]";
        }
    }

    /** @param paid false where the payment was refused; if not, a cheque follows that says so too */
    record Quittance(BillId bill, boolean paid) implements FeeMessage {}

    /** Whether a frame's number is one of these, or is kept for later ones. */
    static boolean isOne(int number) {
        return number >= TERMS && number < 2 * TERMS;
    }

    default int number() {
        return switch (this) {
            case Terms _ -> TERMS;
            case ShownCheque _ -> CHEQUE;
            case Clear _ -> CLEAR;
            case Seek _ -> SEEK;
            case Found _ -> FOUND;
            case Lock _ -> LOCK;
            case Cancel _ -> CANCEL;
            case Unlock _ -> UNLOCK;
            case Unlocked _ -> UNLOCKED;
            case Billed _ -> BILL;
            case Payment _ -> PAYMENT;
            case Quittance _ -> QUITTANCE;
        };
    }

    default byte[] encode() {
        ByteWriter out = new ByteWriter();
        switch (this) {
            case Terms(boolean first, long credit, List<Price> prices) -> {
                out.u8(first ? 1 : 0).u63(credit).u8(prices.size());
                prices.forEach(price -> price.write(out));
            }
            case ShownCheque(Cheque cheque) -> cheque.write(out);
            case Clear(Bytes32 hash, long units) -> out.bytes32(hash).u63(units);
            case Seek it ->
                out.bytes32(it.hash).u63(it.units).u8(it.fromDebtor ? 1 : 0).u8(it.passOn ? 1 : 0);
            case Found(Bytes32 hash) -> out.bytes32(hash);
            case Lock(Bytes32 hash, long units, long untilMillis) ->
                out.bytes32(hash).u63(units).u63(untilMillis);
            case Cancel(Bytes32 hash) -> out.bytes32(hash);
            case Unlock(Bytes32 preimage) -> out.bytes32(preimage);
            case Unlocked(Bytes32 hash) -> out.bytes32(hash);
            case Billed it ->
                it.price.write(out.bytes(it.bill.toArray()).u63(it.units)).text(it.request);
            case Payment(BillId bill, String proof) -> out.bytes(bill.toArray()).text(proof);
            case Quittance(BillId bill, boolean paid) ->
                out.bytes(bill.toArray()).u8(paid ? 1 : 0);
        }
        return out.toArray();
    }

    /** Refuses "unknown-message" for what a later release may send; any other refusal is the sender's fault. */
    static Decoded<FeeMessage> decode(int number, byte[] payload) {
        ByteReader in = new ByteReader(payload);
        FeeMessage message = switch (number) {
            case TERMS -> terms(in);
            case CHEQUE -> new ShownCheque(Cheque.read(in));
            case CLEAR -> new Clear(in.bytes32(), roundSum(in));
            case SEEK -> new Seek(in.bytes32(), roundSum(in), flag(in), flag(in));
            case FOUND -> new Found(in.bytes32());
            case LOCK -> new Lock(in.bytes32(), roundSum(in), in.u63());
            case CANCEL -> new Cancel(in.bytes32());
            case UNLOCK -> new Unlock(in.bytes32());
            case UNLOCKED -> new Unlocked(in.bytes32());
            case BILL -> new Billed(BillId.read(in), roundSum(in), Price.read(in), in.text(MAX_REQUEST_BYTES));
            case PAYMENT -> new Payment(BillId.read(in), in.text(MAX_PROOF_BYTES));
            case QUITTANCE -> new Quittance(BillId.read(in), flag(in));
            default -> null;
        };
        return message == null ? Decoded.refused("unknown-message", "number " + number) : in.finish(() -> message);
    }

    private static Terms terms(ByteReader in) {
        boolean first = flag(in);
        long credit = Sums.units(in);
        int count = in.u8();
        if (count > MAX_PRICES) {
            in.fail("too-many-prices", "at most " + MAX_PRICES);
        }
        List<Price> prices = new ArrayList<>();
        while (prices.size() < count && !in.failed()) {
            prices.add(Price.read(in));
        }
        return new Terms(first, credit, List.copyOf(prices));
    }

    private static long roundSum(ByteReader in) {
        long units = in.u63();
        if (units == 0 || units != Credit.roundSum(units)) {
            in.fail("odd-sum", "a sum is a power of two from 2^10 to 2^24");
        }
        return units;
    }

    private static boolean flag(ByteReader in) {
        int value = in.u8();
        if (value > 1) {
            in.fail("bad-flag", "a flag is 0 or 1");
        }
        return value == 1;
    }
}
