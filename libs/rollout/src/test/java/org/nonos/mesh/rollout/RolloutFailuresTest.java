package org.nonos.mesh.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.rollout.RolloutFailure.Kind;

/** Checks what the core does when a lookup, a fetch or the running release fails. */
class RolloutFailuresTest extends WithFollower {
    private final List<Long> attemptsAtMillis = new ArrayList<>();

    @BeforeEach
    void runTheFirstRelease() {
        start(0);
        release(1, 0);
        events.clear();
    }

    private static RolloutFailure failure(Kind kind) {
        return new RolloutFailure(kind, kind.name(), "The step has failed.");
    }

    private void failFetches(Kind kind) {
        duringFetch = _ -> {
            attemptsAtMillis.add(nowMillis);
            throw failure(kind);
        };
    }

    private void failJudgement(Kind kind) {
        isIntact = _ -> {
            throw failure(kind);
        };
        report(new RolloutInput.Recheck());
        isIntact = _ -> true;
    }

    private void report(RolloutInput input) {
        driver.report(input);
        pass(0);
    }

    @Test
    void aRefusedReleaseIsWithdrawnUntilItGetsOtherApprovals() {
        failJudgement(Kind.REFUSED);
        release(1, 0);
        assertThat(served).isZero();
        assertThat(driver.status().suspended()).isPresent();
        assertThat(events).singleElement().isInstanceOf(RolloutEffect.Refused.class);

        companion = Optional.of(ZONE);
        release(1, 0);
        assertThat(served).isEqualTo(1);
    }

    @Test
    void aReleaseThatCannotBeJudgedKeepsRunningAndARetryEndsTheProblem() {
        failJudgement(Kind.BLOCKED);
        assertThat(served).isEqualTo(1);
        assertThat(driver.status().lastFailure()).isPresent();
        report(new RolloutInput.Retry());
        assertThat(driver.status().phase()).isEqualTo(RolloutStatus.Phase.CURRENT);
    }

    @Test
    void aRecheckOfAGoodReleaseDoesNotShowInTheStatus() {
        driver.report(new RolloutInput.Recheck());
        driver.advance();
        assertThat(driver.status().phase()).isEqualTo(RolloutStatus.Phase.CURRENT);
    }

    @Test
    void aLostReleaseIsFetchedAgainWithoutCountingAsASwitch() {
        isIntact = _ -> false;
        duringFetch = _ -> isIntact = _ -> true;
        report(new RolloutInput.Recheck());
        assertThat(taken).containsExactly(1, 1);
        assertThat(driver.status().switches()).isEqualTo(1);
    }

    @Test
    void aRollbackServesTheRestoredReleaseAndTheFailedOneWaitsAgain() {
        release(2, 0);
        failFetches(Kind.BLOCKED);
        Release failed = stored.running().orElseThrow();
        report(new RolloutInput.RolledBack(failed, stored.previous()));
        assertThat(served).isEqualTo(1);
        assertThat(stored.backlog().newest()).contains(failed);
    }

    @ParameterizedTest
    @CsvSource({"TRANSIENT, 2000", "BLOCKED, 60000"})
    void pausesDoubleUpToTwentyMinutesAndTheFailureIsLoggedOnce(Kind kind, long firstMillis) {
        failFetches(kind);
        release(2, 5 * HOUR);
        for (int pause = 0; pause < 12; pause++) {
            long mostMillis = Math.min(firstMillis << pause, 20 * MINUTE);
            assertThat(attemptsAtMillis.get(pause + 1) - attemptsAtMillis.get(pause))
                    .isBetween(mostMillis / 2, mostMillis);
        }
        assertThat(events).hasSize(1);

        failFetches(Kind.REFUSED);
        pass(HOUR);
        assertThat(events).as("another cause is news").hasSize(2);
    }

    @Test
    void aFaultOfTheNetworkIsReportedOnlyAtItsFourthTime() {
        failFetches(Kind.TRANSIENT);
        release(2, 0);
        for (int failures = 1; failures <= 3; failures++) {
            assertThat(driver.status().problem()).isEmpty();
            report(new RolloutInput.Recheck());
        }
        assertThat(driver.status().problem()).isPresent();
    }

    @Test
    void aNewHeadOrARetryEndsAPauseButTheSameHeadDoesNot() {
        failFetches(Kind.BLOCKED);
        release(2, 0);
        report(new RolloutInput.Sighted(host.lookUp()));
        assertThat(attemptsAtMillis).hasSize(1);
        release(2, 0);
        assertThat(attemptsAtMillis).hasSize(2);
        report(new RolloutInput.Retry());
        assertThat(attemptsAtMillis).hasSize(3);
    }

    @Test
    void aRepairDoesNotInheritTheProblemOfTheReleaseBefore() {
        failFetches(Kind.BLOCKED);
        release(2, 0);
        point(3);
        look();
        assertThat(driver.status().problem()).isEmpty();
    }

    @Test
    void nothingIsSwitchedWhileTheLabelCannotBeReadAgain() {
        duringFetch = _ -> {
            nowMillis += MINUTE;
            duringLookup = () -> {
                throw failure(Kind.BLOCKED);
            };
        };
        release(2, HOUR);
        assertThat(taken).containsExactly(1);
        assertThat(driver.status().problem().orElseThrow().code()).isEqualTo("BLOCKED");

        duringFetch = _ -> {};
        duringLookup = () -> {};
        report(new RolloutInput.Sighted(host.lookUp()));
        assertThat(taken).containsExactly(1, 2);
    }

    @Test
    void aHeadThatNoOtherNodeConfirmsCountsOnlyIfItIsNew() {
        confirmed = false;
        pass(MINUTE);
        look();
        assertThat(driver.status().ageMillis()).isEqualTo(MINUTE);
        assertThat(driver.status().lookupProblem().orElseThrow().code()).isEqualTo("link-unreachable");

        release(2, 0);
        assertThat(taken).containsExactly(1, 2);
        assertThat(driver.status().ageMillis()).isZero();
    }

    @Test
    void anOlderHeadDoesNotPassForTheLastLookupAndIsNotAskedForWithoutAPause() {
        duringFetch = _ -> {
            nowMillis += MINUTE;
            revision = 1;
        };
        release(2, HOUR);
        assertThat(taken).containsExactly(1);
        assertThat(driver.status().problem()).isPresent();
    }

    @Test
    void theRunningReleaseIsServedAgainAfterAFailedSwitchAndAfterACancelledSuccessor() {
        served = 0;
        diskFull = true;
        release(2, 0);
        assertThat(served).isEqualTo(1);

        served = 0;
        release(1, 0);
        assertThat(served).isEqualTo(1);
    }

    @Test
    void aRepairEndsAFetchThatHasHungForHours() {
        duringFetch = number -> {
            if (number == 2) {
                nowMillis += 2 * HOUR;
                point(3);
                look();
            }
        };
        release(2, 0);
        assertThat(taken).containsExactly(1, 3);
    }
}
