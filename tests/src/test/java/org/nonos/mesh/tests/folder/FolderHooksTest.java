package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.ctl.follow.UpdateHook;
import org.nonos.mesh.rollout.RolloutStatus;

/** Tests the rules for hooks that hold with and without {@code --atomic}. Time is virtual. */
class FolderHooksTest extends WithFakeReleases {
    private String begin(boolean atomically) throws Exception {
        atomic = atomically;
        String id = release("main=1");
        succeeds(KEY);
        return id;
    }

    private void hang(UpdateHook.Run run) {
        for (int seconds = 0; !run.superseded().getAsBoolean(); seconds++) {
            assertThat(seconds).as("the seconds for which the hook has hung").isLessThan(60);
            nowMillis += 1_000;
        }
        throw new HookFailure("was stopped");
    }

    private void migrate(UpdateHook.Run run) {
        for (int minutes = 0; minutes < 120; minutes++) {
            nowMillis += MINUTE;
            assertThat(run.superseded().getAsBoolean()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theCheckSeesTheNewFilesBeforeTheSwitchAndCanRefuseThem(boolean atomically) throws Exception {
        begin(atomically);
        check = Optional.of(run -> {
            assertThat(content()).isEqualTo("main=1");
            if (content(run.folder().orElseThrow()).contains("bad")) {
                throw new HookFailure("ended with status 3");
            }
        });
        release("main=bad");
        assertThat(fails(KEY)).contains("--check ended with status 3");
        assertThat(content(work)).doesNotContain("main=bad");
        release("main=2");
        succeeds(KEY);

        assertThat(hooked).containsExactly("main=1", "main=2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReleaseThatItsCheckHasEditedIsNotInstalled(boolean atomically) throws Exception {
        begin(atomically);
        check = Optional.of(run -> write(run.folder().orElseThrow(), "main=edited"));
        release("main=2");

        assertThat(fails(KEY)).contains("--check has changed");
        assertThat(content()).isEqualTo("main=1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unchangedContentRestartsNothing(boolean atomically) throws Exception {
        begin(atomically);
        Path folder = out().toRealPath();
        String again = release("main=1");
        assertThat(follow(KEY, false).accepted().orElseThrow().capsule().hex()).isEqualTo(again);
        assertThat(out().toRealPath()).isEqualTo(folder);

        release("*main=1");
        succeeds(KEY);
        assertThat(hooked).containsExactly("main=1", "*main=1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewerReleaseWaitsForAMigration(boolean atomically) throws Exception {
        begin(atomically);
        release("main=migrates");
        afterHook = run -> {
            if (content().equals("main=migrates")) {
                release("main=next");
                migrate(run);
            }
        };
        succeeds(KEY);
        succeeds(KEY);

        assertThat(hooked).containsExactly("main=1", "main=migrates", "main=next");
        assertThat(notes).filteredOn(it -> it.contains("--hook-timeout")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUndoWaitsForAMigration(boolean atomically) throws Exception {
        String first = begin(atomically);
        release("main=migrates");
        afterHook = run -> {
            if (content().equals("main=migrates")) {
                point(first);
                migrate(run);
            }
        };
        succeeds(KEY);

        assertThat(follow(KEY, false).phase()).isEqualTo(RolloutStatus.Phase.CURRENT);
        assertThat(hooked).containsExactly("main=1", "main=migrates", "main=1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepairEndsAHangingCheck(boolean atomically) throws Exception {
        begin(atomically);
        release("main=hangs");
        check = Optional.of(run -> {
            if (content(run.folder().orElseThrow()).equals("main=hangs")) {
                release("main=repair");
                hang(run);
            }
        });
        succeeds(KEY);

        assertThat(hooked).containsExactly("main=1", "main=repair");
    }

    @Test
    void aSlowCheckIsLeftAloneWhileNoOtherReleaseIsDue() throws Exception {
        check = Optional.of(run -> {
            for (int minutes = 0; minutes < 9; minutes++) {
                nowMillis += MINUTE;
                assertThat(run.superseded().getAsBoolean()).isFalse();
            }
        });
        begin(true);

        assertThat(hooked).containsExactly("main=1");
    }
}
