package org.nonos.mesh.gateway.traffic;

import java.time.LocalDate;
import java.time.YearMonth;

/** Counts the traffic of the current period. It is not thread-safe. */
public final class TrafficCount {

    /**
     * Holds what must survive a restart.
     *
     * @param day is the latest day (UTC) on which traffic was counted
     */
    public record Usage(LocalDate day, long sentBytes, long receivedBytes) {}

    private final TrafficPlan plan;
    private Usage usage;
    private YearMonth clockPeriod;

    public TrafficCount(TrafficPlan plan, Usage stored) {
        this.plan = plan;
        this.usage = stored;
        this.clockPeriod = plan.periodOf(stored.day());
    }

    /**
     * Adds traffic, and starts from zero when a new period has begun. A clock that is set back and corrected again resets nothing.
     * A count that was made while the clock was far ahead ends at the next ordinary change of period.
     */
    public void add(long sentBytes, long receivedBytes, LocalDate today) {
        YearMonth period = plan.periodOf(today);
        YearMonth counted = plan.periodOf(usage.day());
        if (period.isAfter(counted) || (period.isBefore(counted) && period.equals(clockPeriod.plusMonths(1)))) {
            usage = new Usage(today, 0, 0);
        }
        clockPeriod = period;
        usage = new Usage(
                today.isAfter(usage.day()) ? today : usage.day(),
                usage.sentBytes() + sentBytes,
                usage.receivedBytes() + receivedBytes);
    }

    public Usage usage() {
        return usage;
    }

    public long usedBytes() {
        return switch (plan.direction()) {
            case BOTH -> usage.sentBytes() + usage.receivedBytes();
            case SENT -> usage.sentBytes();
        };
    }

    /** Returns how much the node may download before it reaches its limit, or {@link Long#MAX_VALUE} if downloads do not count. */
    public long downloadLeftBytes() {
        return plan.hasLimit() && plan.direction() == TrafficPlan.Direction.BOTH
                ? Math.max(0, plan.limitBytes() - usedBytes())
                : Long.MAX_VALUE;
    }

    public TrafficStage stage() {
        return TrafficStage.of(usedBytes(), plan.limitBytes());
    }

    public LocalDate nextReset() {
        return plan.firstDayOf(clockPeriod.plusMonths(1));
    }
}
