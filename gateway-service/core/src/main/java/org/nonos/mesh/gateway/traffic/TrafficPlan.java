package org.nonos.mesh.gateway.traffic;

import java.time.LocalDate;
import java.time.YearMonth;
import org.nonos.mesh.protocol.text.Plurals;

/**
 * Describes the traffic that the operator's provider includes in a month.
 *
 * @param limitBytes is 0 if there is no limit
 * @param resetDay is the day of the month on which a period begins, at 00:00 UTC; a shorter month uses its last day
 */
public record TrafficPlan(long limitBytes, int resetDay, Direction direction) {

    /** A smaller number is almost certainly a size whose unit is missing. */
    private static final long MIN_LIMIT_BYTES = 1_000_000;

    /** Names the traffic that the provider charges for. */
    public enum Direction {
        BOTH,
        SENT
    }

    /** Refuses settings that cannot be meant, with a message that names the setting. */
    public static void check(long limitBytes, int resetDay) {
        if (limitBytes != 0 && limitBytes < MIN_LIMIT_BYTES) {
            throw new IllegalArgumentException(
                    "mesh.gateway.monthly-traffic-bytes must be 0 or at least 1 MB, but it is "
                            + Plurals.count(limitBytes, "byte") + "; write the size with its unit, such as 500 GB");
        }
        if (resetDay < 1 || resetDay > 31) {
            throw new IllegalArgumentException(
                    "mesh.gateway.monthly-traffic-reset-day must be a day from 1 to 31, but it is " + resetDay);
        }
    }

    public boolean hasLimit() {
        return limitBytes > 0;
    }

    /** Returns the month in which the period of this day has begun. */
    YearMonth periodOf(LocalDate day) {
        YearMonth month = YearMonth.from(day);
        return day.isBefore(firstDayOf(month)) ? month.minusMonths(1) : month;
    }

    LocalDate firstDayOf(YearMonth period) {
        return period.atDay(Math.min(resetDay, period.lengthOfMonth()));
    }
}
