package org.nonos.mesh.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneVersion;

/** Checks which release the core takes, and when. */
class RolloutCoreTest extends WithFollower {

    @Test
    void releasesThatComeFasterThanTheDelayAreEachTakenAfterIt() {
        start(2 * DAY + HOUR);
        for (int number = 1; number <= 6; number++) {
            release(number, DAY);
        }

        assertThat(taken).containsExactly(1, 2, 3, 4);
        assertThat(driver.status().phase()).isEqualTo(RolloutStatus.Phase.WAITING);
        assertThat(driver.status().behindSinceMillis()).isZero();
    }

    @Test
    void aFollowerThatWasStoppedTakesOnlyTheNewestReleaseThatIsDue() {
        start(DAY);
        IntStream.rangeClosed(1, 4).forEach(number -> release(number, HOUR));
        nowMillis += DAY - 90 * MINUTE;

        start(DAY);
        pass(0);

        assertThat(taken).containsExactly(1, 3);
    }

    @Test
    @Tag("slow")
    void moreReleasesThanTheBacklogHoldsLengthenTheLagOnlySlightly() {
        int delayHours = 30 * 24;
        start(delayHours * HOUR);
        for (int number = 1; number <= 3 * delayHours; number++) {
            release(number, HOUR);
            assertThat(number - taken.getLast()).isLessThan(delayHours + 4 * delayHours / Backlog.MAX_WAITING);
        }

        assertThat(stored.backlog().waiting()).hasSizeLessThanOrEqualTo(Backlog.MAX_WAITING);
    }

    @ParameterizedTest
    @CsvSource({"2, 1 2", "3, 1 2 3", "4, 1 2 3 4"})
    void goingBackCancelsEverythingThatWasPublishedLater(int back, String expected) {
        start(DAY);
        release(1, 0);
        release(2, DAY);
        IntStream.rangeClosed(3, 5).forEach(number -> release(number, HOUR));

        release(back, 2 * DAY);

        assertThat(taken.stream().map(String::valueOf)).containsExactly(expected.split(" "));
    }

    @Test
    void goingBackToAReleaseThatTheFollowerNeverSawCancelsToo() {
        start(DAY);
        release(1, 0);
        point(2);
        release(3, HOUR);

        release(2, 2 * DAY);

        assertThat(taken).containsExactly(1, 2);
    }

    @Test
    void aNewKeyCancelsWhatAThiefHasPublished() {
        start(DAY);
        release(1, 0);
        release(2, HOUR);

        epoch++;
        release(3, 2 * DAY);

        assertThat(taken).containsExactly(1, 3);
    }

    @Test
    void removingTheLabelCancelsWhatWaits() {
        start(DAY);
        release(1, 0);
        release(2, HOUR);
        label = Optional.empty();
        revision++;
        look();

        release(3, 2 * DAY);

        assertThat(taken).containsExactly(1, 3);
    }

    @Test
    void theLabelIsReadAgainAfterALongFetch() {
        start(0);
        release(1, 0);
        duringFetch = _ -> {
            nowMillis += MINUTE;
            point(1);
        };

        release(2, HOUR);

        assertThat(taken).containsExactly(1);
    }

    @Test
    void releasesThatComeFasterThanTheyCanBeFetchedStillArrive() {
        start(0);
        release(1, 0);
        duringFetch = number -> {
            nowMillis += 10 * MINUTE;
            if (number < 40) {
                point(number + 1);
                look();
            }
        };

        release(2, 0);

        assertThat(taken).hasSizeGreaterThan(4).endsWith(40);
    }

    @Test
    void aSharedFolderThatNeverSettlesIsReportedAsBehind() {
        start(DAY, false);
        IntStream.rangeClosed(1, 6).forEach(number -> release(number, 12 * HOUR));

        assertThat(taken).containsExactly(1);
        assertThat(nowMillis - driver.status().behindSinceMillis()).isEqualTo(36 * HOUR);
    }

    @Test
    void aRecheckTriesAFailedReleaseAgainBeforeItsPauseHasEnded() {
        start(0);
        duringFetch = _ -> {
            throw new RolloutFailure(RolloutFailure.Kind.BLOCKED, "edited", "A file is in the way.");
        };
        release(1, HOUR);
        duringFetch = _ -> {};
        pass(0);
        assertThat(taken).isEmpty();

        driver.report(new RolloutInput.Recheck());
        pass(0);

        assertThat(taken).containsExactly(1);
    }

    @Test
    void nothingIsSwitchedWhileTheStateCannotBeStored() {
        start(0);
        release(1, 0);
        diskFull = true;
        release(2, HOUR);
        assertThat(taken).containsExactly(1);
        assertThat(driver.status().problem().orElseThrow()).hasMessageContaining("full");

        diskFull = false;
        pass(HOUR);
        assertThat(taken).containsExactly(1, 2);
    }

    @Test
    void anOlderHeadIsIgnored() {
        start(0);
        release(1, 0);
        release(2, 0);
        revision = 0;
        release(1, HOUR);
        assertThat(taken).containsExactly(1, 2);
    }

    @Test
    void aReleaseIsTakenExactlyAtTheEndOfItsDelayAlsoAfterARestart() {
        start(90 * MINUTE);
        release(1, 0);
        release(2, MINUTE);
        start(90 * MINUTE);
        pass(DAY);
        assertThat(taken).containsExactly(1, 2);
        assertThat(stored.sinceMillis()).isEqualTo(nowMillis - DAY + 89 * MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"400,true", "-400,true", "-999,false"})
    void aWrongClockNeitherEndsNorProlongsADelay(int days, boolean duringTheRun) {
        start(DAY);
        release(1, 0);
        release(2, HOUR);
        aheadMillis = days * DAY;
        seesJump = duringTheRun;
        confirmed = duringTheRun;
        start(DAY);
        pass(2 * HOUR);
        aheadMillis = 0;
        confirmed = true;
        look();
        pass(20 * HOUR);
        assertThat(taken).containsExactly(1);

        pass(HOUR);
        assertThat(taken).containsExactly(1, 2);
    }

    @Test
    void aFollowerWithoutADelayDoesNotWaitForItsClockToBeConfirmed() {
        start(0);
        release(1, 0);
        aheadMillis = 8 * HOUR;
        release(2, 0);
        assertThat(taken).containsExactly(1, 2);
    }

    @Test
    void aNewerReleaseEndsTheFetchOfAFollowerThatDoesNotLag() {
        start(0);
        release(1, 0);
        List<Boolean> wanted = new ArrayList<>();
        duringFetch = number -> {
            if (number < 4) {
                point(number + 1);
                look();
            }
            wanted.add(fetchIsWanted.getAsBoolean());
        };
        release(2, 0);
        assertThat(wanted).containsExactly(false, false, true);
        assertThat(taken).containsExactly(1, 4);
    }

    @Test
    void aSwitchIsServedCountedAndLoggedAndThePreviousReleaseIsKept() {
        start(0);
        release(1, 0);
        Optional<Bytes32> first = label;
        release(2, 0);
        assertThat(served).isEqualTo(2);
        assertThat(driver.status().switches()).isEqualTo(2);
        assertThat(events).hasSize(2).hasOnlyElementsOfType(RolloutEffect.Switched.class);
        assertThat(kept).isEqualTo(new RolloutEffect.Keep(Optional.empty(), label, first));
    }

    @Test
    void theBacklogCancelsWhatWaitsOnlyForAnOlderCapsule() {
        List<Release> releases = IntStream.rangeClosed(1, 3)
                .mapToObj(it ->
                        new Release(ZONE, new ZoneVersion(1, it), Hashes.sha256(new byte[it]), Release.Details.UNKNOWN))
                .toList();
        Backlog backlog = Backlog.EMPTY
                .remembering(releases.get(0))
                .naming(releases.get(1), () -> 1)
                .naming(releases.get(2), () -> 2);

        assertThat(backlog.published(releases.get(1), 7)
                        .published(releases.get(2), 7)
                        .waiting())
                .as("two releases of one cycle")
                .hasSize(2);
        assertThat(backlog.naming(releases.get(0), () -> 3).waiting())
                .extracting(Backlog.Entry::release)
                .containsExactly(releases.get(0));
        assertThat(backlog.undated(releases.get(2)))
                .as("the label's own release needs no date")
                .isEmpty();
    }

    @Test
    void seeingAWaitingReleaseAgainRenewsOnlyItsOwnVersion() {
        start(DAY);
        IntStream.of(1, 2, 3, 3).forEach(number -> release(number, 0));
        assertThat(stored.backlog().waiting())
                .extracting(it -> it.release().version().revision())
                .containsExactly(2L, 4L);
    }

    @Test
    void whatTheLabelNamesIsStoredAtOnce() {
        start(DAY);
        point(1);
        look();
        assertThat(stored.wanted().map(Release::capsule)).isEqualTo(label);
    }

    @Test
    void aReturnToThePreviousReleaseSkipsTheDelayUnlessTheKeyHasChanged() {
        start(DAY);
        release(1, 0);
        release(2, DAY);

        release(1, 0);
        assertThat(taken).containsExactly(1, 2, 1);

        epoch++;
        release(2, HOUR);
        assertThat(taken).containsExactly(1, 2, 1);
    }

    @Test
    void approvalsThatArriveDuringAFetchHaveTheReleaseJudgedAgainAndDropped() {
        start(DAY);
        release(1, 0);
        release(2, HOUR);
        duringFetch = number -> {
            if (companion.isEmpty()) {
                companion = Optional.of(Hashes.sha256());
                point(3);
                look();
            } else if (number == 2) {
                throw RolloutFailure.obsolete("Its maintainers have been replaced.");
            }
        };

        pass(DAY);
        assertThat(driver.status().phase()).isEqualTo(RolloutStatus.Phase.WAITING);

        pass(DAY);
        assertThat(taken).containsExactly(1, 3);
    }
}
