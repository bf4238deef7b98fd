package org.nonos.mesh.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Maven refuses cycles between modules; these are the other rules for them. */
class ModulesTest {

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
