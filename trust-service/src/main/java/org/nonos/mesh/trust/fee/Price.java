package org.nonos.mesh.trust.fee;

import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * What units are worth to an operator in money.
 *
 * @param method how it is paid: "cashu", "lightning", "bank"
 * @param amount of 2²⁰ units, in the currency's smallest coin
 */
public record Price(String method, String currency, long amount) {

    public static final int MAX_METHOD_BYTES = 16;
    public static final int MAX_CURRENCY_BYTES = 8;
    public static final long MAX_AMOUNT = 1L << 38;

    private static final int UNITS_SHIFT = 20;

    /** Rounded down; of at most {@link Credit#MOST_UNITS}. */
    long of(long units) {
        return units * amount >> UNITS_SHIFT;
    }

    boolean isPaidAs(Price other) {
        return method.equals(other.method) && currency.equals(other.currency);
    }

    ByteWriter write(ByteWriter out) {
        return out.text(method).text(currency).u63(amount);
    }

    static Price read(ByteReader in) {
        Price price = new Price(in.text(MAX_METHOD_BYTES), in.text(MAX_CURRENCY_BYTES), in.u63());
        if (price.amount > MAX_AMOUNT) {
            in.fail("price-too-high", "2^20 units cost at most 2^38 coins");
        }
        return price;
    }
}
