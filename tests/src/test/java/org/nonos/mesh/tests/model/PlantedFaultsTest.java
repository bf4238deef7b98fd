package org.nonos.mesh.tests.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the model can fail: compiles one class without its guard, and expects a counterexample among the seeds of the fault's theme. That takes minutes, so {@code -Dmodel.planted=PATTERN} selects the faults. */
class PlantedFaultsTest {
    @ParameterizedTest
    @MethodSource("org.nonos.mesh.tests.model.Fault#all")
    void theGuardIsWhereItIsExpected(Fault fault) {
        assertThat(Path.of("..", fault.file() + ".java")).content().containsOnlyOnce(fault.guard());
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
        Path original = Path.of("..", fault.file() + ".java");

        Path changed = Files.writeString(
                classes.resolve(original.getFileName()),
                Files.readString(original).replace(fault.guard(), fault.replacement()));
        String path = classes + File.pathSeparator + System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", path, "-d", classes.toString(), changed.toString()))
                .isZero();

        try (FaultyLoader loader = new FaultyLoader(path)) {
            Method search =
                    loader.loadClass(Search.class.getName()).getDeclaredMethod("runTheme", String.class, long.class);
            search.setAccessible(true);
            String found = search.invoke(null, fault.theme().name(), Long.getLong("model.minutes", 5))
                    .toString();
            System.out.println(fault + ": " + found);
            assertThat(found).contains(" fails: ", "Assertion");
        }
    }
}
