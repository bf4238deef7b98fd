package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lets a publisher and her followers live through 400 virtual days of {@link Event}s, with the real zones, state cores, follow tables,
 * folder logic and findings. {@link Oracle}, {@link Follower}, {@link Newcomers} and {@link Twin} check the invariants.
 *
 * <p>The model skips idle time: followers read the label and work after each event, and at least every two days. Releases have 6 to 10 kB
 * of real content, and disks, caches and traffic limits are scaled to that. {@link StateHost} and {@link FolderSource} stand in for gRPC,
 * REST, the runtime and the verification of proofs.
 *
 * <p>{@code -Dmodel.seed=N} sets the first seed, and {@code -Dmodel.seeds=N} runs that many.
 */
@Tag("slow")
class RolloutModelTest {
    static final long SEED = 3;

    private static final int MIN_SWITCHES = 20;

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void followersKeepTheirPromisesFor400Days() throws IOException {
        long first = Long.getLong("model.seed", SEED);
        for (long seed = first; seed < first + Long.getLong("model.seeds", 1); seed++) {
            Tally tally = Run.of(seed);
            System.out.println("seed " + seed + " keeps all promises: " + tally);

            assertThat(Event.values()).allMatch(it -> tally.of(it) > 0, "has happened");
            assertThat(Tally.Outcome.values()).allMatch(it -> tally.of(it) > 0, "has happened");
            assertThat(Role.values()).allMatch(it -> tally.of(it) >= MIN_SWITCHES, "has switched often");
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void aThiefOfTheZonesKeyCanOnlyWithholdReleases() throws IOException {
        long first = Long.getLong("model.seed", SEED);
        for (long seed = first; seed < first + Long.getLong("model.seeds", 1); seed++) {
            Tally tally = Run.of(seed, Theft::live);
            System.out.println("seed " + seed + " withstands the thief: " + tally);
            assertThat(List.of(Role.SITE, Role.DECLARED_SITE, Role.FOLDER))
                    .allMatch(it -> tally.of(it) > 2, "has taken approved releases");
            assertThat(tally.of(Role.SEED))
                    .as("the switches of the seed, which requires nothing")
                    .isGreaterThan(tally.of(Role.SITE));
        }
    }

    @Test
    void aRestoredFollowKeepsItsVersionUntilItsOperatorHasLooked() throws IOException {
        Tally tally = Run.of(SEED, (world, _) -> {
            world.begin();
            world.restoreBeforeARequirement();
        });

        assertThat(List.of(Role.SEED, Role.SITE))
                .allMatch(it -> tally.of(it) == 2, "has taken only the two proved releases");
    }

    @ParameterizedTest(name = "approvals: {0}")
    @ValueSource(booleans = {false, true})
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void rollingServersTakeTurnsAndAReportedSuccessWasTrue(boolean approvals) throws IOException {
        long first = Long.getLong("model.seed", SEED);
        for (long seed = first; seed < first + Long.getLong("model.seeds", 1); seed++) {
            assertThat(Fleet.live(seed, approvals))
                    .as("the waits that have succeeded")
                    .isGreaterThanOrEqualTo(Fleet.Event.values().length);
        }
    }

    @Test
    void rollingServersOfAPublicLabelHeedOnlyAcceptedNodes() throws IOException {
        Fleet.liveBesideAStranger(Long.getLong("model.seed", SEED));
    }
}
