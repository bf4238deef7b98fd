package org.nonos.mesh.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The JVM flags of node and services stand once, in the argument files {@code docker/*-options}. */
class JvmFlagsTest {

    /** Each small JVM, such as a tool's or a test's, chooses these for itself. */
    private static final Pattern GENERAL = Pattern.compile("UseSerialGC|TieredStopAtLevel|UnlockDiagnosticVMOptions");

    private static final String STARTS_A_JVM =
            "mesh|Dockerfile|(.*/)?pom.xml|(docker|tests|\\.ci|tools/(meshctl(/core)?|benchmarks)/src/main)/.*";

    /** It starts another project's program, with the flags that the manual gives for that. */
    private static final Path FOREIGN = SourceTree.ROOT.resolve("tests/packages/run");

    private static final List<Path> OPTION_FILES = files("docker/.*-options");

    private static List<Path> files(String pattern) {
        List<Path> files = SourceTree.files(
                path -> SourceTree.ROOT.relativize(path).toString().matches(pattern));
        assertThat(files).as(pattern).isNotEmpty();
        return files;
    }

    @Test
    void noFlagOfAnArgumentFileIsRepeated() throws IOException {
        List<String> flags = OPTION_FILES.stream()
                .flatMap(file -> SourceTree.read(file).lines())
                .filter(line -> line.startsWith("-") && !GENERAL.matcher(line).find())
                .toList();

        assertThat(flags).isNotEmpty().doesNotHaveDuplicates();
        for (Path file : files(STARTS_A_JVM)) {
            if (!OPTION_FILES.contains(file) && !file.equals(FOREIGN)) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                assertThat(flags)
                        .as("flags that %s should read from docker/", file)
                        .noneMatch(text::contains);
            }
        }
    }

    @Test
    void deploymentsLeaveTheFlagsToImageAndLauncher() {
        for (Path file : files("docker-compose.yml|(helm|packaging)/.*")) {
            assertThat(SourceTree.read(file)).as("%s", file).doesNotContain("-XX:", "-Xmx");
        }
    }

    @Test
    void aPackageHasTheFilesThatItsLauncherReads() {
        String read = Pattern.compile("\\$root/docker/(\\w+)-options")
                .matcher(SourceTree.read(SourceTree.ROOT.resolve("mesh")))
                .results()
                .map(file -> file.group(1))
                .collect(Collectors.joining(","));

        assertThat(SourceTree.read(SourceTree.ROOT.resolve("packaging/build")))
                .contains("cp docker/{" + read + "}-options");
    }
}
