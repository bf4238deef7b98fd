package org.nonos.mesh.platform.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrationRunnerTest {

    private record Step(int format, boolean fails) implements Migration<List<Integer>> {
        @Override
        public void apply(List<Integer> applied) throws IOException {
            applied.add(format);
            if (fails) {
                throw new IOException("the disk is full");
            }
        }
    }

    private static final List<Step> STEPS = List.of(new Step(2, false), new Step(3, false), new Step(5, false));

    @TempDir
    Path folder;

    private final List<Integer> applied = new ArrayList<>();

    private MigrationRunner runner() {
        return new MigrationRunner(folder.resolve("format"), 6);
    }

    @Test
    void appliesOnlyTheStepsAboveTheStoredFormatAndEachOnce() throws IOException {
        Files.writeString(folder.resolve("format"), "2\n");

        runner().run(STEPS, applied);
        runner().run(STEPS, applied);

        assertThat(applied).containsExactly(3, 5);
        assertThat(folder.resolve("format")).hasContent("6");
    }

    @Test
    void recordsAFormatOnlyAfterItsStepAndResumesThere() throws IOException {
        List<Step> failing = List.of(new Step(2, false), new Step(3, true), new Step(5, false));

        assertThatThrownBy(() -> runner().run(failing, applied)).hasMessage("the disk is full");
        assertThat(runner().storedFormat()).isEqualTo(2);
        runner().run(STEPS, applied);

        assertThat(applied).containsExactly(2, 3, 3, 5);
    }

    @Test
    void appliesEveryStepIfTheRecordIsDamaged() throws IOException {
        Files.write(folder.resolve("format"), new byte[] {0, -1});

        runner().run(STEPS, applied);

        assertThat(applied).containsExactly(2, 3, 5);
    }

    @Test
    void refusesDataOfALaterReleaseAndLeavesItAlone() throws IOException {
        Files.writeString(folder.resolve("format"), "7\n");

        assertThatThrownBy(() -> runner().run(STEPS, applied))
                .isInstanceOf(NewerFormatException.class)
                .hasMessageContaining("has format 7 of a later release");

        assertThat(applied).isEmpty();
        assertThat(folder.resolve("format")).hasContent("7");
    }

    @Test
    void refusesAListInWhichAStepWouldBeSkippedOrRepeated() {
        for (int second : new int[] {2, 3, 7}) {
            assertThatThrownBy(() -> runner().run(List.of(new Step(3, false), new Step(second, false)), applied))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(applied).isEmpty();
    }
}
