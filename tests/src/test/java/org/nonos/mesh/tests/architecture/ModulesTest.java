package org.nonos.mesh.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Maven refuses cycles between modules; these are the other rules for them. */
class ModulesTest {

    private static final long MAX_MAIN_LINES = 20_000;

    @Test
    void noModuleIsAboveTwentyThousandLines() {
        Map<String, Long> lines = SourceTree.mainSources().stream()
                .collect(Collectors.groupingBy(
                        ModulesTest::moduleOf,
                        Collectors.summingLong(
                                source -> SourceTree.read(source).lines().count())));

        assertThat(lines)
                .containsKey("gateway-service/core")
                .allSatisfy((module, count) ->
                        assertThat(count).as("lines of %s", module).isLessThanOrEqualTo(MAX_MAIN_LINES));
    }

    @Test
    void theGatewaysCoreDependsOnNoFeature() {
        String pom = SourceTree.read(SourceTree.ROOT.resolve("gateway-service/core/pom.xml"));

        assertThat(pom.substring(pom.indexOf("<dependencies>"))).doesNotContain("<artifactId>gateway-");
    }

    @Test
    void theGatewayServiceOnlyAssembles() {
        assertThat(SourceTree.mainSources())
                .filteredOn(source -> moduleOf(source).equals("gateway-service"))
                .map(source -> source.getFileName().toString())
                .containsExactly("GatewayServiceApplication.java");
    }

    private static String moduleOf(Path source) {
        return SourceTree.ROOT.relativize(source).toString().replaceFirst("/src/main/java/.*", "");
    }
}
