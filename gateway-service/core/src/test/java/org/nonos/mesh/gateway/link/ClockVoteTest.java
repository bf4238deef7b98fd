package org.nonos.mesh.gateway.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClockVoteTest {

    private static final long HOUR = 3_600_000;

    private static ClockVote dialled(String network, long aheadMillis) {
        return new ClockVote(network, true, aheadMillis, aheadMillis, HOUR);
    }

    private static long correction(long current, ClockVote... votes) {
        return ClockVote.correction(List.of(votes), votes.length, current);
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
            votes.add(new ClockVote("hostile " + i, false, HOUR, HOUR, HOUR));
            votes.add(dialled("", HOUR));
        }

        assertThat(ClockVote.correction(votes, votes.size(), 0)).isZero();
    }

    @Test
    void anOnlyPeerIsFollowedByWhoDialledItOnceNoOtherHasCome() {
        assertThat(correction(0, dialled("a", HOUR))).isEqualTo(HOUR);
        assertThat(correction(0, new ClockVote("a", true, HOUR, HOUR, 1_000))).isZero();
        assertThat(correction(0, new ClockVote("a", false, HOUR, HOUR, HOUR))).isZero();
        assertThat(correction(0, new ClockVote("a", true, HOUR, 0, HOUR)))
                .as("one that knows its clock to be wrong")
                .isZero();
    }

    @Test
    void peersThatDialInDoNotHoldACorrectionUpUnlessTheyContradictIt() {
        ClockVote agreeing = new ClockVote("b", false, HOUR, HOUR, HOUR);

        assertThat(correction(0, agreeing, dialled("a", HOUR))).isEqualTo(HOUR);
        assertThat(correction(0, dialled("a", HOUR), dialled("", HOUR)))
                .as("one in the same home")
                .isEqualTo(HOUR);
        assertThat(correction(0, dialled("a", HOUR), new ClockVote("b", false, HOUR, 0, HOUR)))
                .as("one that follows this node")
                .isEqualTo(HOUR);
        assertThat(correction(0, dialled("a", HOUR), agreeing, new ClockVote("c", false, 0, 0, HOUR)))
                .isZero();
        assertThat(correction(0, agreeing, agreeing))
                .as("none dialled from here")
                .isZero();
        assertThat(ClockVote.correction(List.of(dialled("a", HOUR), agreeing), 3, 0))
                .as("one has not answered")
                .isZero();
    }

    @Test
    void aCorrectionIsBoundedOutlastsAnOutageAndEndsWhenPeersDenyIt() {
        assertThat(correction(0, dialled("a", ClockVote.MOST_MILLIS))).isEqualTo(ClockVote.MOST_MILLIS);
        assertThat(correction(0, dialled("a", ClockVote.MOST_MILLIS + 1))).isZero();
        assertThat(correction(HOUR)).isEqualTo(HOUR);
        assertThat(correction(HOUR, dialled("a", HOUR + 900), dialled("b", HOUR + 900)))
                .isEqualTo(HOUR);
        assertThat(correction(HOUR, dialled("a", HOUR), dialled("b", 0), dialled("c", 0)))
                .isZero();
    }
}
