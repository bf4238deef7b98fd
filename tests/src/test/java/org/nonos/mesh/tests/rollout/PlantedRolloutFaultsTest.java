package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows that the model of rollouts can fail: each planted fault must break the expected invariant. All of them take minutes, so only the
 * quick ones run unless {@code -Dmodel.planted=PATTERN} selects others.
 */
class PlantedRolloutFaultsTest {
    /** A rare fault may need more than one run. */
    private static final int MAX_SEEDS = 4;

    static List<RolloutFault> selectedFaults() {
        String pattern = System.getProperty("model.planted");
        return pattern == null
                ? RolloutFault.quick()
                : RolloutFault.all().stream()
                        .filter(it ->
                                Pattern.compile(pattern).matcher(it.effect()).find())
                        .toList();
    }

    @ParameterizedTest
    @MethodSource("org.nonos.mesh.tests.rollout.RolloutFault#all")
    void theGuardIsWhereItIsExpected(RolloutFault fault) {
        fault.mutation().assertGuardIsPresent();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("selectedFaults")
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void theModelFindsTheFault(RolloutFault fault, @TempDir Path classes)
            throws IOException, ReflectiveOperationException {
        String failure = fault.mutation()
                .call(
                        classes,
                        fault.packages(),
                        Run.class.getDeclaredMethod("firstFailure", long.class, int.class, boolean.class),
                        RolloutModelTest.SEED,
                        MAX_SEEDS,
                        fault.needsThief())
                .toString();

        System.out.println(fault + ": " + failure.lines().findFirst().orElse("not found"));
        assertThat(failure).contains(fault.complaint());
    }
}
