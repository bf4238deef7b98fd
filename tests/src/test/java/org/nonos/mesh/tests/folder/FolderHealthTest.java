package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.follow.HealthCheck;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.ctl.follow.UpdateHook;
import org.nonos.mesh.rollout.report.FollowerReport;

/** Tests {@code --health} in virtual time, with and without a requirement. */
@ParameterizedClass
@ValueSource(booleans = {true, false})
class FolderHealthTest extends WithFakeReleases {

    private static final long SETTLE_MILLIS = 30_000;

    private final List<String> required;
    private long startedAtMillis;
    private LongPredicate isHealthyAt = _ -> true;

    FolderHealthTest(boolean guarded) {
        required = guarded ? KEY : List.of();
    }

    @BeforeEach
    void runTheFirstRelease() throws Exception {
        atomic = true;
        afterHook = _ -> startedAtMillis = nowMillis;
        UpdateHook probe = _ -> {
            if (content().contains("new") && !isHealthyAt.test(nowMillis - startedAtMillis)) {
                throw new HookFailure("ended with status 7");
            }
        };
        health =
                Optional.of(new HealthCheck(probe, Duration.ofMillis(SETTLE_MILLIS), it -> nowMillis += it.toMillis()));
        release("main=old");
        succeeds(required);
        release("main=new");
    }

    @Test
    void aSlowStartIsAwaitedAndMustThenLast() throws Exception {
        isHealthyAt = millis -> millis >= 20_000;

        succeeds(required);

        assertThat(nowMillis - startedAtMillis).isEqualTo(20_000 + SETTLE_MILLIS);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 25_000})
    void aReleaseThatNeverStartsOrDiesSoonIsRolledBackDespiteALogFile(long lifeMillis) throws Exception {
        Files.writeString(out().resolve("app.log"), "started");
        isHealthyAt = millis -> millis < lifeMillis;

        assertThat(fails(required))
                .startsWith("the command of --health ended with status 7, so the previous release was put back");

        String log = required.isEmpty() ? "app.log=started " : "";
        assertThat(hooked).containsExactly("main=old", log + "main=new", log + "main=old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLongSettlingGivesWayOnlyToAReleaseThatPassesItsCheck(boolean passes) throws Exception {
        check = Optional.of(run -> {
            if (!passes && content(run.folder().orElseThrow()).contains("next")) {
                throw new HookFailure("ended with status 3");
            }
        });
        afterHook = _ -> {
            if (content().equals("main=new")) {
                release("main=next");
            }
        };
        health = Optional.of(new HealthCheck(_ -> {}, Duration.ofMinutes(3), it -> nowMillis += it.toMillis()));

        follow(required, false);

        assertThat(hooked)
                .isEqualTo(
                        passes
                                ? List.of("main=old", "main=new", "main=old", "main=next")
                                : List.of("main=old", "main=new"));
    }

    @Test
    void aLaterFailureIsReportedUntilItEndsAndRestartsNothing() throws Exception {
        succeeds(required);
        isHealthyAt = _ -> false;

        assertThat(fails(required)).contains("not healthy", "status 7");
        node.tick();
        assertThat(reports.getLast().state()).isEqualTo(FollowerReport.State.FAILED);

        isHealthyAt = _ -> true;
        succeeds(required);
        assertThat(hooked).containsExactly("main=old", "main=new");
    }
}
