package org.nonos.mesh.admin.fee;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fee statement of this node, in units.
 *
 * @param lowestFare from which this node gives priority
 * @param usualFare what its ordinary circuits pay now
 * @param balance what all peers owe, less what they are owed
 * @param purse spending budget: what ordinary circuits may still spend
 * @param hours those of the last 30 days in which something happened, oldest first
 * @param accounts the 1,000 largest
 * @param ringsClosed clearing loops since start-up
 * @param ringsPassed of others
 * @param bills newest first
 * @param wallet whether a wallet program is set
 */
public record FeesJson(
        boolean enabled,
        int lowestFare,
        int usualFare,
        long balance,
        long purse,
        EarningsJson total,
        List<EarningsJson> hours,
        List<AccountJson> accounts,
        int accountCount,
        long ringsClosed,
        long ringsFailed,
        long ringsPassed,
        List<BillJson> bills,
        @Nullable PriceJson price,
        boolean wallet) {}
