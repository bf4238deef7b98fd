package org.nonos.mesh.tests.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkippedTestsTest {
    private static final long START_MILLIS = 1_000_000;

    @TempDir
    Path root;

    @BeforeEach
    void listModules() throws IOException {
        Files.writeString(
                root.resolve("pom.xml"), "<modules><module>tested</module><module>unbuilt</module></modules>");
    }

    @Test
    void theSkipsOfThisRunAreGroupedByReason() throws IOException {
        report("PageTest", START_MILLIS, "<skipped message='Install Chromium.'/>");
        report(
                "SiteTest",
                START_MILLIS,
                "<skipped>org.opentest4j.TestAbortedException: Assumption failed: Install Chromium.\n at Site</skipped>");
        report("PassedTest", START_MILLIS, "<system-out>" + (char) 0xffff + "</system-out>");
        report("EarlierTest", 0, "<skipped message='Install npm.'/>");

        assertThat(SkippedTests.summary(root, "nothing", START_MILLIS)).isEqualTo("""
                These classes skipped tests on this machine:
                  PageTest, SiteTest
                    Install Chromium.
                """);
    }

    @Test
    void aBrokenReportIsNamed() throws IOException {
        report("PageTest", START_MILLIS, "<skipped");

        assertThat(SkippedTests.summary(root, "slow", START_MILLIS)).contains("PageTest.xml cannot be read", "-Pslow");
    }

    @Test
    void ciInstallsEveryPackageThatTheSummaryRecommends() throws IOException {
        String packages = SkippedTests.summary(root, "slow", START_MILLIS)
                .replace("\\\n", "")
                .replaceAll("(?s).*apt install ([^\n]*).*", "$1");

        assertThat(Files.readString(Path.of("../.ci/install")).split("[\\s()]+"))
                .contains(packages.split(" +"));
    }

    private void report(String test, long atMillis, String content) throws IOException {
        Path file = Files.createDirectories(root.resolve("tested/target/surefire-reports"))
                .resolve("TEST-org.example." + test + ".xml");
        Files.writeString(file, "<testsuite><testcase>" + content + "</testcase></testsuite>");
        Files.setLastModifiedTime(file, FileTime.fromMillis(atMillis));
    }
}
