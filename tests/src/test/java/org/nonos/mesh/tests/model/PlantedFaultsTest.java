package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the model can fail: compiles one class without its guard, and expects a counterexample among the seeds of the fault's theme. That takes minutes, so {@code -Dmodel.planted=PATTERN} selects the faults. */
class PlantedFaultsTest {
    private static final List<String> RELOADED = List.of("gateway", "ctl", "zone.selection", "tests");

    @ParameterizedTest
    @MethodSource("org.nonos.mesh.tests.model.Fault#all")
    void theGuardIsWhereItIsExpected(Fault fault) {
        fault.mutation().assertGuardIsPresent();
    }

    @TestFactory
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    Stream<DynamicTest> theModelFindsTheSelectedFaults(@TempDir Path work) {
        Pattern selected = Pattern.compile(System.getProperty("model.planted", "^$"));
        return Fault.all().stream()
                .filter(it -> selected.matcher(it.effect()).find())
                .map(it -> DynamicTest.dynamicTest(
                        it.effect(), () -> expectCounterexample(it, Files.createTempDirectory(work, "classes"))));
    }

    private static void expectCounterexample(Fault fault, Path classes)
            throws IOException, ReflectiveOperationException {
        Method search = Search.class.getDeclaredMethod("runTheme", String.class, long.class);
        String found = fault.mutation()
                .call(classes, RELOADED, search, fault.theme().name(), Long.getLong("model.minutes", 5))
                .toString();
        System.out.println(fault + ": " + found);
        assertThat(found).contains(" fails: ", "Assertion");
    }
}
