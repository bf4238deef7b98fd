package org.nonos.mesh.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The page checks files before they leave the browser, so it has a copy of the command's rules. */
class PageSecretsTest {
    private final String command = SourceTree.read(
            SourceTree.ROOT.resolve("tools/meshctl/src/main/java/org/nonos/mesh/ctl/publish/WellKnownSecrets.java"));
    private final String page =
            SourceTree.read(SourceTree.ROOT.resolve("gateway-service/rest/src/main/resources/static/files/secrets.js"));

    private static String find(String text, String regex) {
        return Pattern.compile(regex, Pattern.DOTALL)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .strip();
    }

    @Test
    void thePageKnowsEverySecretNameThatTheCommandKnows() {
        assertThat(find(page, "`(.*?)`").split("\\s+"))
                .contains(find(command, "\"\"\"(.*?)\"\"\"").split("\\s+"));
        assertThat(page).contains(find(command, "FILE_NAMES = .*?\"(.*?)\"").replace("\\\\", "\\"));
    }
}
