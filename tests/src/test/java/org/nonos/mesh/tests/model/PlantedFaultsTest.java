package org.nonos.mesh.tests.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

/** Shows that the model can fail: compiles one class without its guard, and expects a counterexample. That takes minutes, so {@code -Dmodel.planted=PATTERN} selects the faults. */
class PlantedFaultsTest {
    private static final String ZONES = "gateway-service/zones/core/src/main/java/org/nonos/mesh/gateway/zone/";
    private static final String COMMAND = "tools/meshctl/core/src/main/java/org/nonos/mesh/ctl/";

    record Fault(String effect, String file, String guard, String replacement) {
        @Override
        public String toString() {
            return effect;
        }
    }

    static List<Fault> faults() {
        return List.of(
                new Fault(
                        "an exclusion is forgotten",
                        ZONES + "owner/OwnerStore",
                        "saveSource(share.next().name(), share.source());",
                        ""),
                new Fault(
                        "an empty source empties the zone",
                        ZONES + "owner/ZoneOwner",
                        "version.empties(before)",
                        "false"),
                new Fault(
                        "another link replaces a followed folder",
                        COMMAND + "get/FollowedFolder",
                        "forgetOtherZone();",
                        ""),
                new Fault(
                        "an update without a mirror ends the link",
                        ZONES + "owner/HeadWriter",
                        "!rotates && usesMirrors",
                        "false"),
                new Fault(
                        "a rotation publishes the backup",
                        ZONES + "owner/ZoneRecovery",
                        "foreign && choice == Choice.NONE",
                        "false"),
                new Fault("a wrong clock deletes", ZONES + "ClockCheck", "confirmed ? wall : 0", "wall"),
                new Fault(
                        "an offline withdrawal is called done",
                        ZONES + "owner/ZoneFacts",
                        "!awaitedMirrors().isEmpty() && !zone.isWaiting()",
                        "false"),
                new Fault(
                        "Ctrl-C does not cancel", ZONES + "owner/ShareAttempt", "discard = step.get();", "step.get();"),
                new Fault(
                        "an interrupted download is shared",
                        "libs/zone/src/main/java/org/nonos/mesh/zone/selection/SelectionRules",
                        "(get|",
                        "("));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void theGuardIsWhereItIsExpected(Fault fault) {
        assertThat(Path.of("..", fault.file() + ".java")).content().containsOnlyOnce(fault.guard());
    }

    @TestFactory
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    Stream<DynamicTest> theModelFindsTheSelectedFaults(@TempDir Path work) {
        Pattern selected = Pattern.compile(System.getProperty("model.planted", "^$"));
        return faults().stream()
                .filter(it -> selected.matcher(it.effect()).find())
                .map(it -> DynamicTest.dynamicTest(
                        it.effect(), () -> expectCounterexample(it, Files.createTempDirectory(work, "classes"))));
    }

    private static void expectCounterexample(Fault fault, Path classes) throws IOException {
        Path original = Path.of("..", fault.file() + ".java");

        Path changed = Files.writeString(
                classes.resolve(original.getFileName()),
                Files.readString(original).replace(fault.guard(), fault.replacement()));
        String path = classes + File.pathSeparator + System.getProperty("java.class.path");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", path, "-d", classes.toString(), changed.toString()))
                .isZero();

        Process model = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:+UseSerialGC",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "@../docker/compiler-options",
                        "-Dmodel.minutes=5",
                        "-cp",
                        path,
                        SharingModelTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String found = new String(model.getInputStream().readAllBytes(), UTF_8);
        System.out.println(fault + ": " + found);
        assertThat(found).contains(" fails: ", "Assertion");
    }
}
