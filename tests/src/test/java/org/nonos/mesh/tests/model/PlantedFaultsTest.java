package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows that the model can fail: compiles one class without its guard, and expects a counterexample among the seeds of the fault's theme.
 * All faults together take minutes, so only the quick ones run unless {@code -Dmodel.planted=PATTERN} selects others.
 */
class PlantedFaultsTest {
    private static final String QUICK_FAULTS = "an exclusion is forgotten|Ctrl-C does not cancel";
    private static final List<String> RELOADED =
            List.of("gateway", "apps", "install", "ctl", "zone.selection", "protocol.clock", "tests");

    @ParameterizedTest
    @MethodSource("org.nonos.mesh.tests.model.Fault#all")
    void theGuardIsWhereItIsExpected(Fault fault) {
        fault.mutation().assertGuardIsPresent();
    }

    static Stream<Fault> selectedFaults() {
        Pattern selected = Pattern.compile(System.getProperty("model.planted", QUICK_FAULTS));
        return Fault.all().stream().filter(it -> selected.matcher(it.effect()).find());
    }

    /** JUnit fails this test if the pattern selects nothing. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("selectedFaults")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void theModelFindsTheSelectedFaults(Fault fault, @TempDir Path classes)
            throws IOException, ReflectiveOperationException {
        Method search = Search.class.getDeclaredMethod("runTheme", String.class, long.class);
        String found = fault.mutation()
                .call(classes, RELOADED, search, fault.theme().name(), Long.getLong("model.minutes", 5))
                .toString();
        System.out.println(fault + ": " + found);
        assertThat(found).contains(" fails: ", "Assertion");
    }
}
