package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The JVM's command line: ours, unless the operator has decided otherwise. */
class NodeProgramTest {

    private static List<String> command(Map<String, String> environment) {
        return new NodeProgram(Path.of("node.jar"), null).command("java", 200, JvmOptions.of(environment));
    }

    @Test
    void theHeapIsAsGiven() {
        assertThat(command(Map.of()))
                .startsWith("java")
                .contains("-Xmx200m", "-XX:+UseSerialGC")
                .endsWith("-jar", "node.jar");
    }

    /** The JVM reads these variables before its command line, so that ours would win. */
    @Test
    void anOperatorsHeapInAVariableCounts() {
        for (String own : List.of("-Xmx300m", "-XX:MaxRAMPercentage=50", "-XX:MaxHeapSize=300m -Da=b")) {
            assertThat(command(Map.of("JDK_JAVA_OPTIONS", own))).as(own).doesNotContain("-Xmx200m");
            assertThat(command(Map.of("JAVA_TOOL_OPTIONS", own))).as(own).doesNotContain("-Xmx200m");
        }
    }

    @Test
    void anOperatorsArgumentsStandInPlaceOfOurs() {
        assertThat(command(Map.of("MESH_JAVA_OPTS", " -Xmx1g  -XX:+UseZGC ")))
                .contains("-Xmx1g", "-XX:+UseZGC", "-XX:+UseCompactObjectHeaders")
                .doesNotContain("-Xmx200m", "-XX:+UseSerialGC", "");
    }

    @Test
    void theHeapBeginsSmallUnlessTheOperatorSizesIt() {
        assertThat(command(Map.of())).contains("-Xms48m");
        for (String own : List.of("-Xms100m", "-Xmx40m", "-XX:InitialRAMPercentage=5")) {
            assertThat(command(Map.of("JDK_JAVA_OPTIONS", own))).as(own).doesNotContain("-Xms48m");
        }
    }

    @Test
    void theCompilerIsToldAsInTheImagesAndAnOperatorsCommandsAreAdded() throws IOException {
        List<String> ofImages = Files.readAllLines(Path.of("../../../docker/compiler-options")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();

        assertThat(command(Map.of("MESH_JAVA_OPTS", "-XX:CompileCommand=exclude,A::b")))
                .containsSequence(ofImages)
                .contains("-XX:CompileCommand=quiet", "-XX:CompileCommand=exclude,A::b");
    }

    @Test
    void anOperatorsShareOfFreeHeapCannotClashWithOurs() {
        assertThat(command(Map.of())).contains("-XX:MaxHeapFreeRatio=40");
        assertThat(command(Map.of("MESH_JAVA_OPTS", "-XX:MinHeapFreeRatio=50")))
                .filteredOn(flag -> flag.contains("FreeRatio"))
                .containsExactly("-XX:MinHeapFreeRatio=50");
    }

    @Test
    void aValueOfTheOperatorsCounts() {
        assertThat(command(Map.of("JDK_JAVA_OPTIONS", "-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=1")))
                .doesNotContain("-XX:ArchiveRelocationMode=0")
                .contains("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching");
    }

    @Test
    void aSwitchTurnedOffStaysOff() {
        assertThat(command(Map.of("JDK_JAVA_OPTIONS", "-XX:-UseCompactObjectHeaders")))
                .doesNotContain("-XX:+UseCompactObjectHeaders")
                .contains("-Xmx200m");
    }
}
