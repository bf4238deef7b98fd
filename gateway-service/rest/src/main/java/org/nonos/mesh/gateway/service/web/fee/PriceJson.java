package org.nonos.mesh.gateway.service.web.fee;

import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.local.fees.StatementView;

/**
 * What the operator asks in money, and pays at most.
 *
 * @param amount for 2²⁰ units, in the currency's smallest coin
 */
record PriceJson(String method, String currency, long amount) {

    private static final BigInteger UNITS = BigInteger.ONE.shiftLeft(20);

    /** Null where the operator takes no money. */
    static @Nullable PriceJson of(StatementView statement) {
        return statement.hasPrice()
                ? new PriceJson(
                        statement.getPrice().getMethod(),
                        statement.getPrice().getCurrency(),
                        statement.getPrice().getAmount())
                : null;
    }

    /** Rounded up to a whole coin. */
    long coinsFor(long units) {
        return BigInteger.valueOf(units)
                .multiply(BigInteger.valueOf(amount))
                .add(UNITS.subtract(BigInteger.ONE))
                .divide(UNITS)
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValueExact();
    }
}
