package org.nonos.mesh.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.gateway.GatewayLimits;

class KeepAliveTest {
    @ParameterizedTest
    @CsvSource({"false, false, 720, 20", "true, true, 720, 20", "true, false, 65, 70"})
    void pingsInAnHourAndSecondsUntilADeadPeerIsGivenUp(boolean reads, boolean used, int pings, int seconds) {
        KeepAlive alive = new KeepAlive(GatewayLimits.defaults(), false, 0);
        long heard = 0;
        long now = 5_000;
        int counted = 0;
        for (; now <= 7_200_000; now += 5_000) {
            KeepAlive.Due due = alive.look(reads, used, heard, now);
            assertThat(due).isNotEqualTo(KeepAlive.Due.CLOSE);
            if (due == KeepAlive.Due.PING) {
                heard = now;
                counted += now > 3_600_000 ? 1 : 0;
            }
        }
        assertThat(counted).isBetween(pings, pings + 1);
        while (now < 8_000_000 && alive.look(reads, used, heard, now) != KeepAlive.Due.CLOSE) {
            now += 5_000;
        }
        assertThat(now - heard).isEqualTo(1_000L * seconds);
    }

    @Test
    void aWatchedPeerThatFallsSilentOnAnIdleLinkIsGivenUpWithinFortySeconds() {
        KeepAlive alive = new KeepAlive(GatewayLimits.defaults(), true, 0);
        alive.watch();
        // The peer falls silent just after it has answered a ping, which is the worst moment.
        assertThat(alive.look(true, false, 0, 200_000)).isEqualTo(KeepAlive.Due.PING);
        long heard = 200_001;
        long now = 205_000;
        while (alive.look(true, false, heard, now) != KeepAlive.Due.CLOSE) {
            now += 5_000;
        }
        assertThat(now - heard).isBetween(35_000L, 40_000L);
    }

    @Test
    void aMeteredMemberIsPingedOnceAMinuteAndGivenUpWithinSeventySeconds() {
        KeepAlive alive = new KeepAlive(GatewayLimits.defaults(), false, -1_000_000);
        alive.watch();
        alive.meter();
        assertThat(alive.look(true, false, -1_000_000, 0)).isEqualTo(KeepAlive.Due.PING);
        for (long now = 5_000; now < 55_000; now += 5_000) {
            assertThat(alive.look(true, false, 0, now)).isEqualTo(KeepAlive.Due.NOTHING);
        }
        assertThat(alive.look(true, false, 0, 55_000)).isEqualTo(KeepAlive.Due.PING);
        assertThat(alive.look(true, false, 0, 70_000)).isEqualTo(KeepAlive.Due.CLOSE);
    }

    @ParameterizedTest
    @CsvSource({"true, 55", "false, 550"})
    void anIdleLinkOnWhichThePeerTalksIsStillPingedForItsRoundTrip(boolean watched, int seconds) {
        KeepAlive alive = new KeepAlive(GatewayLimits.defaults(), false, -1_000_000);
        if (watched) {
            alive.watch();
        }
        assertThat(alive.look(true, false, 0, 0)).isEqualTo(KeepAlive.Due.PING);
        long now = 5_000;
        while (alive.look(true, false, now, now) == KeepAlive.Due.NOTHING) {
            now += 5_000;
        }
        assertThat(now).isEqualTo(1_000L * seconds);
    }
}
