package org.nonos.mesh.gateway.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.gateway.event.EventMesh.START_MILLIS;
import static org.nonos.mesh.gateway.event.EventMesh.WEEK_MILLIS;
import static org.nonos.mesh.gateway.event.EventMesh.numbers;
import static org.nonos.mesh.gateway.event.EventMesh.words;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.gateway.event.EventMesh.Node;

class EventClockTest {
    private static final long DAY = 86_400_000;
    private static final long SETTLED_MILLIS = 30_000;

    private final EventMesh mesh = new EventMesh();
    private final Node alice = mesh.add(1);
    private final Node bob = mesh.add(2);

    private void record(String text) {
        alice.tell(new EventInput.Report(new Activity("learned", alice.wallMillis(), Map.of("text", text)), true));
    }

    private List<String> activity() {
        return words(alice.read(alice.reader(0, Set.of("learned"), Set.of())));
    }

    private void setClock(long aheadMillis) {
        alice.clockAheadMillis = aheadMillis;
        mesh.pass(0);
    }

    @ParameterizedTest
    @ValueSource(longs = {8 * DAY, 40 * DAY, 40_000 * DAY, -300 * DAY, -START_MILLIS})
    void aWrongClockNeitherDeletesEventsNorKeepsThemLonger(long aheadMillis) {
        mesh.link(alice, bob);
        mesh.unlink(alice, bob);
        alice.send("notice", "before");
        record("before");
        setClock(aheadMillis);
        alice.send("notice", "during");
        record("during");
        alice.restart();
        alice.send("notice", "restarted");
        mesh.pass(6_000);
        assertThat(alice.clockDoubt)
                .contains(aheadMillis == -START_MILLIS ? new ClockDoubt.Unset() : new ClockDoubt.Jumped(aheadMillis));

        setClock(0);
        assertThat(alice.clockDoubt).isEmpty();
        mesh.link(alice, bob);
        mesh.pass(WEEK_MILLIS - 7_000);

        assertThat(alice.texts()).containsExactly("before", "during", "restarted");
        assertThat(bob.texts()).containsExactly("before", "during", "restarted");
        assertThat(activity()).containsExactly("before", "during");
        mesh.pass(2_000);
        assertThat(List.of(alice.texts(), bob.texts(), activity())).containsOnly(List.of("gap"));
        assertThat(alice.expiredUndelivered).isZero();
    }

    @Test
    void anEventFromABootIn1970ArrivesAlthoughTheNodeWasOffForAMonth() {
        mesh.link(alice, bob);
        alice.send("notice", "old");
        mesh.unlink(alice, bob);
        mesh.elapsedMillis += 30 * DAY;
        alice.clockAheadMillis = -START_MILLIS - mesh.elapsedMillis;
        alice.restart();
        alice.send("notice", "booted");

        setClock(0);
        assertThat(alice.clockDoubt).isEmpty();
        mesh.link(alice, bob);
        mesh.pass(SETTLED_MILLIS);

        assertThat(alice.texts()).containsExactly("gap", "booted");
        assertThat(bob.texts()).containsExactly("gap", "booted");
    }

    @Test
    void aLaptopThatSleptForAWeekExpiresItsOldEventsOnceAPeerConfirmsTheTime() {
        mesh.link(alice, bob);
        alice.send("notice", "old");
        mesh.unlink(alice, bob);
        alice.sleptMillis = 8 * DAY;
        mesh.pass(8 * DAY);
        alice.send("notice", "awake");
        assertThat(alice.texts()).containsExactly("old", "awake");
        assertThat(alice.clockDoubt).contains(new ClockDoubt.Jumped(8 * DAY));

        mesh.link(alice, bob);
        mesh.pass(SETTLED_MILLIS);

        assertThat(alice.texts()).containsExactly("gap", "awake");
        assertThat(alice.clockDoubt).isEmpty();
    }

    @Test
    void aNodeWithoutPeersExpiresEventsAfterAWeekOfRunningAndSaysThatNobodyGotThem() {
        alice.send("notice", numbers(0, 3));
        record("old");
        for (int day = 0; day < 7; day++) {
            mesh.elapsedMillis += DAY;
            alice.restart();
            assertThat(alice.texts()).isEqualTo(numbers(0, 3));
            mesh.pass(DAY + 1);
            assertThat(alice.clockDoubt).isEmpty();
        }

        assertThat(List.of(alice.texts(), activity())).containsOnly(List.of("gap"));
        assertThat(alice.expiredUndelivered).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(longs = {60_000, 3_600_000, 400 * DAY})
    void aNewcomerGetsEventsInTheirOrderAfterTheIssuersClockWasSetBack(long aheadMillis) {
        alice.clockAheadMillis = aheadMillis;
        alice.restart();
        alice.send("notice", numbers(0, 5));
        alice.clockAheadMillis = 0;
        alice.restart();
        alice.send("notice", numbers(5, 10));

        mesh.link(alice, bob);

        assertThat(bob.texts()).isEqualTo(numbers(0, 10));
    }
}
