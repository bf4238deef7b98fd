package org.nonos.mesh.apps.sharing.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;

class ScheduleTest {
    private static final Bytes32 ZONE = Bytes32.ZERO;
    private final VirtualTime time = new VirtualTime();
    private final List<Long> visits = new ArrayList<>();
    private final Schedule schedule = new Schedule(new ZoneContext(
            new IdentityKey(new byte[32]),
            new Realm("zones"),
            time::nowMillis,
            time::nowMillis,
            new Random(1),
            new InlineExecutor(time),
            _ -> {}));

    private void tickFor(int seconds, long nextMillis) {
        for (int i = 0; i < seconds; i++) {
            time.passMillis(Intervals.SECOND);
            schedule.runDue(_ -> {
                visits.add(time.nowMillis());
                return nextMillis;
            });
        }
    }

    @Test
    void theEarlierWakeCountsAndAVisitPlansTheNext() {
        schedule.wake(ZONE, 2_000);
        schedule.wake(ZONE, 5_000);
        tickFor(3, 7_000);
        tickFor(100, Schedule.NEVER);
        assertThat(visits).containsExactly(2_000L, 9_000L);
    }

    @Test
    void aWakeDuringAVisitWaitsForItsEnd() {
        schedule.wake(ZONE, 0);
        List<Long> starts = new ArrayList<>();
        schedule.runDue(_ -> {
            starts.add(time.nowMillis());
            if (starts.size() == 1) {
                schedule.wake(ZONE, 0);
                tickFor(3, Schedule.NEVER);
            }
            return Schedule.NEVER;
        });
        assertThat(visits).isEmpty();
        assertThat(starts).containsExactly(0L, 3_000L);
    }

    @Test
    void aVisitThatThrowsIsRepeatedAfterAMinute() {
        schedule.wake(ZONE, 0);
        assertThatThrownBy(() -> schedule.runDue(_ -> {
                    throw new IllegalStateException("disk");
                }))
                .hasMessage("disk");
        tickFor(100, Schedule.NEVER);
        assertThat(visits).containsExactly(60_000L);
    }

    @Test
    void failuresDoubleTheDelayUpToTheUsualOneAndASuccessResetsIt() {
        for (long max : new long[] {15_000, 30_000, 60_000, 100_000, 100_000, 100_000}) {
            assertThat(schedule.delayAfter(ZONE, false, 100_000)).isBetween(max / 2, max);
        }
        assertThat(schedule.delayAfter(ZONE, true, 100_000)).isBetween(50_000L, 100_000L);
        assertThat(schedule.delayAfter(ZONE, false, 100_000)).isBetween(7_500L, 15_000L);
    }
}
