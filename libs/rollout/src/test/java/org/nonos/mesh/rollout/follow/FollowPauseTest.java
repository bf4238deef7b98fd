package org.nonos.mesh.rollout.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowPauseTest {
    private static final long WAIT_MILLIS = 25_000;
    private static final int DAYS = 100;

    private long nowMillis;
    private int waits;

    private FollowPause pause(boolean live, FollowPause.News answer) {
        return new FollowPause(
                null,
                live,
                () -> {
                    waits++;
                    nowMillis += WAIT_MILLIS;
                    return answer;
                },
                () -> nowMillis,
                millis -> nowMillis += millis,
                new Random(1));
    }

    private static Optional<FollowPause.Round> at(String version) {
        return Optional.of(new FollowPause.Round(version, true));
    }

    private int roundsPerDay(FollowPause pause) throws InterruptedException {
        int rounds = 0;
        for (; nowMillis < Duration.ofDays(DAYS).toMillis(); rounds++) {
            pause.await(at("1.1"));
        }
        return rounds / DAYS;
    }

    @ParameterizedTest
    @CsvSource({"false, 72, 24", "true, 8, 1"})
    void aQuietZoneIsOnlyRechecked(boolean metered, int rounds, int waitsAtFirst) throws InterruptedException {
        FollowPause pause = pause(false, new FollowPause.News(false, true, metered));

        assertThat(roundsPerDay(pause)).isBetween(rounds - 3, rounds + 3);
        assertThat(pause.expectsNoNews()).isTrue();
        assertThat(waits).isEqualTo(waitsAtFirst);
        pause.await(at("1.2"));
        assertThat(waits).as("after a change").isEqualTo(metered ? waitsAtFirst : 2 * waitsAtFirst);
    }

    @Test
    void aLabelIsRecheckedSeldomAsSoonAsItIsQuietButAtLeastHourly() throws InterruptedException {
        FollowPause pause = pause(false, new FollowPause.News(false, true, false));
        pause.relyOnSignals(false);
        pause.await(at("1.1"));

        for (int round = 0; round < 1_000; round++) {
            long beganAtMillis = nowMillis;
            pause.await(at("1.1"));
            assertThat(Duration.ofMillis(nowMillis - beganAtMillis))
                    .isBetween(Duration.ofMinutes(20), Duration.ofHours(1));
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 48", "true, 0"})
    void promptSignalsReplaceTheWaitAfterEachChange(boolean promptly, int expectedWaits) throws InterruptedException {
        FollowPause pause = pause(false, new FollowPause.News(false, true, false));
        pause.relyOnSignals(promptly);

        pause.await(at("1.1"));
        pause.await(at("1.2"));

        assertThat(waits).isEqualTo(expectedWaits);
    }

    @Test
    void aLiveFollowWaitsAllTheTime() throws InterruptedException {
        roundsPerDay(pause(true, new FollowPause.News(false, true, true)));

        assertThat(waits * WAIT_MILLIS).isEqualTo(nowMillis);
    }

    @Test
    void newsAndFailuresLeadToAFullLookup() throws InterruptedException {
        FollowPause pause = pause(false, new FollowPause.News(true, true, false));
        pause.await(at("1.1"));
        pause.await(at("1.2"));
        assertThat(nowMillis).isEqualTo(2 * WAIT_MILLIS);
        assertThat(pause.expectsNoNews()).isFalse();
        pause.await(Optional.empty());
        assertThat(pause.expectsNoNews()).isFalse();
    }

    @Test
    void falseNewsDoNotKeepAFollowerBusy() throws InterruptedException {
        assertThat(roundsPerDay(pause(true, new FollowPause.News(true, true, false))))
                .isLessThan(80);
    }
}
