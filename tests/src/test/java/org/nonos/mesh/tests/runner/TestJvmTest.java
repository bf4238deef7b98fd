package org.nonos.mesh.tests.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the runner leaves out no class, and that no kind of failure passes for a success. */
class TestJvmTest {
    private static final Path REPOSITORY = Path.of("").toAbsolutePath().getParent();

    /** Only the JVMs of this test run the class, which fails as their property says. */
    static class Sample {
        private static final String FAULT = System.getProperty("fault", "none");

        @Test
        void runs() {
            if (FAULT.equals("exit")) {
                System.exit(0);
            }
            Assumptions.assumeFalse(FAULT.equals("assumption"));
            assertThat(FAULT).isNotEqualTo("assertion");
        }

        @AfterAll
        static void cleanUp() {
            assertThat(FAULT).isNotEqualTo("clean-up");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "none, true, 1, passed",
        "assumption, true, 0, skipped",
        "assertion, false, 0, FAILED",
        "clean-up, false, 1, FAILED",
        "exit, false, 0, FAILED"
    })
    void theResultAndTheTerminalSayWhatHappened(
            String fault, boolean passed, long tests, String word, @TempDir Path root) throws Exception {
        Files.writeString(
                Files.createDirectories(root.resolve("tests/target")).resolve("class-path"),
                System.getProperty("java.class.path"));
        TestJvm jvm = new TestJvm(
                root,
                List.of("tests"),
                List.of("-XX:TieredStopAtLevel=1", "-Dfault=" + fault),
                Tier.ANY_TAG,
                List.of(Sample.class.getName()));
        List<String> terminal = new ArrayList<>();

        assertThat(jvm.run(root.resolve("log"), terminal::add)).isEqualTo(new TestJvm.Result(passed, tests));
        assertThat(terminal.getFirst()).startsWith(word);
    }

    private static Stream<String> planned(String... arguments) throws IOException {
        return new JvmPlan(REPOSITORY, Selection.parse(REPOSITORY, arguments))
                .jvms().stream().flatMap(it -> it.classes().stream()).map(Selection::simpleName);
    }

    @Test
    void aModuleRunsWhetherOrNotTheTableNamesIt() throws IOException {
        assertThat(planned()).contains("CellTest", "JobSupervisorTest", "ShareIT");
    }

    @Test
    void namesSelectClassesAndModulesAndAMistypedOneIsRefused() throws IOException {
        assertThat(planned("some/folder/ShareIT.java", "./libs/onion/"))
                .contains("ShareIT", "CellTest")
                .doesNotContain("KillIT", "ApprovalGateTest");
        assertThat(planned("--tier", "slow", "org.example.SizesTest,../node"))
                .contains("SizesTest", "JobSupervisorTest");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> planned("CellTest", "CelTest"))
                .withMessageContaining("CelTest");
    }
}
