package org.nonos.mesh.gateway.service.web.fee;

import java.math.BigInteger;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.fee.PriceJson;
import org.nonos.mesh.local.fees.StatementView;

/** Builds {@link PriceJson}. */
final class PriceMapper {

    private static final BigInteger UNITS = BigInteger.ONE.shiftLeft(20);

    private PriceMapper() {}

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
    static long coinsFor(PriceJson price, long units) {
        return BigInteger.valueOf(units)
                .multiply(BigInteger.valueOf(price.amount()))
                .add(UNITS.subtract(BigInteger.ONE))
                .divide(UNITS)
                .min(BigInteger.valueOf(Long.MAX_VALUE))
                .longValueExact();
    }
}
