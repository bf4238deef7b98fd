package org.nonos.mesh.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockVoteTest {

    private static final long HOUR = 3_600_000;

    private static ClockVote dialled(String network, long aheadMillis) {
        return new ClockVote(network, true, aheadMillis);
    }

    private static long correction(long current, ClockVote... votes) {
        return ClockVote.correction(List.of(votes), current);
    }

    @Test
    void halfOfThePeersConfirmATimeThatIsWithinAnHourOfTheirs() {
        ClockVote near = new ClockVote("", false, HOUR - 1);
        ClockVote far = dialled("a", 5 * HOUR);

        assertThat(ClockVote.confirm(List.of(near, far), 0)).isTrue();
        assertThat(ClockVote.confirm(List.of(near, far, far), 0)).isFalse();
        assertThat(ClockVote.confirm(List.of(near, far, far), 5 * HOUR)).isTrue();
    }

    @Test
    void moreThanTwoThirdsOfTheNetworksThatThisNodeDialledMoveItsTime() {
        assertThat(correction(0, dialled("a", HOUR), dialled("b", HOUR))).isEqualTo(HOUR);
        assertThat(correction(0, dialled("a", HOUR), dialled("b", HOUR), dialled("c", 0)))
                .isZero();
        assertThat(correction(0, dialled("a", HOUR), dialled("a", HOUR), dialled("a", HOUR), dialled("b", 0)))
                .as("one vote for each network")
                .isZero();
    }

    @Test
    void whoDialsInOrSitsInTheSameCafeOutvotesNobody() {
        List<ClockVote> votes = new ArrayList<>(List.of(dialled("a", 0)));
        for (int i = 0; i < 50; i++) {
            votes.add(new ClockVote("hostile " + i, false, HOUR));
            votes.add(dialled("", HOUR));
        }

        assertThat(ClockVote.correction(votes, 0)).isZero();
    }

    @Test
    void neitherALonePeerNorOneNetworkMovesTheTime() {
        assertThat(correction(0, dialled("a", HOUR))).isZero();
        assertThat(correction(0, dialled("a", HOUR), dialled("a", HOUR))).isZero();
        assertThat(correction(0, dialled("a", HOUR), new ClockVote("b", false, HOUR)))
                .as("with one that has dialled in")
                .isZero();
        assertThat(correction(0, dialled("", HOUR), dialled("", HOUR), dialled("", HOUR)))
                .as("a stranger's nodes on the same Wi-Fi")
                .isZero();
        assertThat(correction(HOUR, dialled("a", 2 * HOUR)))
                .as("it can only end a correction")
                .isZero();
    }

    @Test
    void aCorrectionIsBoundedOutlastsAnOutageAndEndsWhenPeersDenyIt() {
        assertThat(correction(0, dialled("a", ClockVote.MOST_MILLIS), dialled("b", ClockVote.MOST_MILLIS)))
                .isEqualTo(ClockVote.MOST_MILLIS);
        assertThat(correction(0, dialled("a", ClockVote.MOST_MILLIS + 1), dialled("b", ClockVote.MOST_MILLIS + 1)))
                .isZero();
        assertThat(correction(HOUR)).isEqualTo(HOUR);
        assertThat(correction(HOUR, dialled("a", HOUR))).isEqualTo(HOUR);
        assertThat(correction(HOUR, dialled("a", HOUR + 900), dialled("b", HOUR + 900)))
                .isEqualTo(HOUR);
        assertThat(correction(HOUR, dialled("a", HOUR), dialled("b", 0), dialled("c", 0)))
                .isZero();
    }
}
