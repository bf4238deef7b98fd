package org.nonos.mesh.gateway.event;

import java.util.Optional;
import org.nonos.mesh.gateway.link.ClockVote;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.clock.StoreClock;

/** Describes a clock that may be so wrong that the node gets no links, and therefore cannot compare the clock with any other. */
public sealed interface ClockDoubt {

    /** The clock shows a time before this software existed. */
    record Unset() implements ClockDoubt {}

    /** The clock has moved ahead by so much, or back if that is negative, and no peer has confirmed it since. */
    record Jumped(long millis) implements ClockDoubt {}

    /** Returns nothing for a jump that has undone an earlier one, or that has set an unset clock. */
    static Optional<ClockDoubt> of(StoreClock clock, long wallMillis) {
        if (ClockCheck.isUnset(wallMillis)) {
            return Optional.of(new Unset());
        }
        long jumpMillis = clock.lastJumpMillis();
        return Math.min(Math.abs(jumpMillis), Math.abs(clock.doubtedMillis())) > ClockVote.MOST_MILLIS
                        && !ClockCheck.isUnset(wallMillis - jumpMillis)
                ? Optional.of(new Jumped(jumpMillis))
                : Optional.empty();
    }
}
