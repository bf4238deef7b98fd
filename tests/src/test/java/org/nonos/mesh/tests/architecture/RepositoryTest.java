package org.nonos.mesh.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.tests.acceptance.Typed;
import org.nonos.mesh.tests.stores.StoreFaultsTest;

/** What no file of the repository may hold. */
class RepositoryTest {

    @Test
    void noSourceIsUnfinished() {
        Pattern unfinished =
                Pattern.compile("\\b(TODO|FIXME|XXX|HACK)\\b|not (yet )?implemented", Pattern.CASE_INSENSITIVE);
        for (Path source : SourceTree.mainSources()) {
            assertThat(unfinished.matcher(SourceTree.read(source)).find())
                    .as("%s holds unfinished work", SourceTree.ROOT.relativize(source))
                    .isFalse();
        }
    }

    @Test
    void everyStoreOfANodeIsInTheSeededTestOfFaults() {
        Pattern store = Pattern.compile("\"([\\w-]+\\.db)\"");
        List<String> stores = SourceTree.mainSources().stream()
                .filter(source -> !SourceTree.ROOT.relativize(source).startsWith("tools"))
                .flatMap(source -> store.matcher(SourceTree.read(source)).results())
                .map(match -> match.group(1))
                .toList();
        assertThat(stores).contains("state.db").isSubsetOf(StoreFaultsTest.files());
    }

    @Test
    void noPlainCodePrints() {
        Pattern prints = Pattern.compile("System\\.(out|err)\\.|printStackTrace\\(");
        for (Path source : SourceTree.mainSources()) {
            String path = SourceTree.ROOT.relativize(source).toString();
            // A command line, the runner of the tests and the start of a process speak to a terminal.
            if (!path.startsWith("tools/") && !path.startsWith("tests/") && !path.endsWith("MeshApplication.java")) {
                assertThat(prints.matcher(SourceTree.read(source)).find())
                        .as("%s prints instead of logging", path)
                        .isFalse();
            }
        }
    }

    /** The command line's module is meshctl, and what people type is mesh. */
    @Test
    void whatPeopleAreToldToTypeIsThere() {
        Pattern told = Pattern.compile("\"[^\"\\n]*\\bmeshctl [a-z]");
        for (Path source : SourceTree.mainSources()) {
            assertThat(told.matcher(SourceTree.read(source)).find())
                    .as("%s names a command that is not there", SourceTree.ROOT.relativize(source))
                    .isFalse();
        }
    }

    /** Otherwise it would do nothing in a packaged program, and work in every other test. */
    @Test
    void preparedBeansKnowEverySettingThatABeanDependsOnAndItsDefault() {
        Path prepared =
                SourceTree.ROOT.resolve("libs/service-kit/src/main/java/org/nonos/mesh/kit/boot/PreparedBeans.java");
        assertThat(SourceTree.inMainSources(Pattern.compile("@Conditional\\w*\\([^)\"]*(\"[^)]+)")))
                .isNotEmpty()
                .allSatisfy(condition -> {
                    String setting = condition.split(",")[0];
                    boolean onByDefault = condition.contains("matchIfMissing = true");
                    assertThat(SourceTree.read(prepared)).contains(setting + ", " + onByDefault);
                });
    }

    @Test
    void everythingStatesTheOneVersion() throws IOException {
        String version = Typed.other("../packaging/version").done();
        assertThat(Typed.other("../mesh", "--version").done()).isEqualTo("mesh " + version);
        assertThat(lines("helm/sovereign-mesh/Chart.yaml")).contains("version: " + version, "appVersion: " + version);
        assertThat(lines("docker-compose.yml"))
                .filteredOn(line -> line.contains("image: sovereign-mesh/"))
                .isNotEmpty()
                .allMatch(line -> line.endsWith(":-" + version + "}"));
        assertThat(lines("CHANGELOG.md"))
                .filteredOn(line -> line.startsWith("## ") && !line.equals("## [Unreleased]"))
                .first()
                .asString()
                .startsWith("## [" + version + "]");
    }

    private static List<String> lines(String file) throws IOException {
        return Files.readAllLines(SourceTree.ROOT.resolve(file));
    }

    @Test
    void theLauncherAndTheCiScriptCanBeRun() {
        assertThat(Files.isExecutable(SourceTree.ROOT.resolve("mesh"))).isTrue();
        assertThat(Files.isExecutable(SourceTree.ROOT.resolve(".ci/run"))).isTrue();
    }

    @Test
    void theWebPageFetchesNothingFromElsewhere() {
        Path pages = SourceTree.ROOT.resolve("gateway-service/rest/src/main/resources/static");
        assertThat(pages).isNotEmptyDirectory();
        for (Path page : SourceTree.files(path -> path.startsWith(pages))) {
            String text = SourceTree.read(page).replace("http://www.w3.org/2000/svg", "");
            assertThat(text).as(page.toString()).doesNotContain("http://", "https://", "//cdn", "innerHTML");
        }
    }

    /** Older systemd makes an allow list of devices from ProtectClock, which PrivateDevices=no does not lift. */
    @Test
    void onlyPrivateDevicesHidesAModemFromTheUnit() {
        assertThat(SourceTree.read(SourceTree.ROOT.resolve("packaging/sovereign-mesh.service"))
                        .lines())
                .contains("PrivateDevices=yes", "CapabilityBoundingSet=")
                .noneMatch(line -> line.matches("(ProtectClock|DeviceAllow|DevicePolicy)=.*"));
    }

    @Test
    void theUnitOutlivesARunnerThatTheKernelKills() throws IOException {
        assertThat(lines("packaging/sovereign-mesh.service")).contains("OOMPolicy=continue");
    }
}
