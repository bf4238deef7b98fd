package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.platform.process.UnprivilegedShell;

/** Under default settings, files reach only the people for whom they were meant. */
class MeantReadersIT {
    private static TestMesh mesh;
    private static TestNode alice;

    @TempDir
    Path work;

    @BeforeAll
    static void start() throws IOException {
        mesh = TestMesh.of(2).start();
        mesh.awaitLinked();
        alice = mesh.node(1);
    }

    @AfterAll
    static void stop() {
        mesh.close();
    }

    private Path folder(String name, String text) throws IOException {
        Path folder = Files.createDirectory(work.resolve(name));
        Files.writeString(folder.resolve("index.html"), text);
        return folder;
    }

    private static String curlAsNobody(Object... words) throws IOException {
        Stream<Object> curl = Stream.of(
                "setpriv",
                "--reuid=65534",
                "--regid=65534",
                "--clear-groups",
                "curl",
                "-qsL",
                "-m",
                60,
                "--noproxy",
                "");
        return Typed.other(Stream.concat(curl, Stream.of(words)).toArray()).out();
    }

    @Test
    void anotherAccountReadsAShareOnlyAtItsSecretAddress() throws IOException {
        assumeTrue(UnprivilegedShell.isNeeded(), "skipped without root");
        alice.mesh("share", folder("taxes", "income 81,000"), "--as", "taxes").done();
        SiteVisitor owner = new SiteVisitor(alice);
        String refusal = "only for the account that runs the node";

        assertThat(owner.curl("--location", owner.local("taxes"))).isEqualTo("income 81,000");
        assertThat(owner.curl("http://taxes.mesh/")).isEqualTo("income 81,000");
        assertThat(curlAsNobody("-x", "", owner.local("taxes"))).contains(refusal);
        for (String proxy : new String[] {"socks5h://", "socks4a://", "socks5h://any:any@", "http://"}) {
            assertThat(curlAsNobody("-x", proxy + owner.socks(), "http://taxes.mesh/"))
                    .as(proxy)
                    .doesNotContain("income");
        }
        assertThat(curlAsNobody("-x", "socks5h://" + owner.socks(), "http://taxes.mesh/"))
                .contains(refusal);
        assertThat(curlAsNobody("-x", "", owner.open("taxes"))).isEqualTo("income 81,000");
    }

    @Test
    void whatNeedsNoTokenNamesNoLabel() throws IOException {
        alice.mesh("capsule", "publish", folder("merger", "plans"), "--as", "stable.merger")
                .done();
        alice.mesh("capsule", "start", "stable.merger", "--follow").done();

        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(read("actuator/prometheus"))
                        .containsPattern("mesh_gateway_follow_failed\\{.*follow=\"label-\\p{XDigit}{12}\""));
        assertThat(read("actuator/prometheus") + read("healthz") + read("actuator/health"))
                .doesNotContain("merger");
    }

    private static String read(String path) throws IOException {
        try (InputStream in = alice.client().url().resolve(path).toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Test
    void aShareDoesNotJoinTheLinkOfARelease() throws IOException {
        alice.mesh("capsule", "publish", folder("build", "1"), "--as", "stable.acme")
                .done();
        Path contracts = folder("contracts", "terms");

        assertThat(alice.mesh("share", contracts, "--as", "acme", "--force").refused())
                .contains("mesh zone combine acme");
        assertThat(alice.client().send(ZoneApi.find("acme")).entries()).isZero();

        alice.mesh("zone", "combine", "acme").done();
        alice.mesh("share", contracts, "--as", "acme").done();
    }

    @Test
    void aReleaseDoesNotJoinTheLinkOfAShare() throws IOException {
        alice.mesh("share", folder("contracts", "terms"), "--as", "legal").done();
        Path build = folder("build", "2");
        alice.mesh("capsule", "publish", build, "--as", "stable.tool").done();
        int capsules = TestMesh.capsuleIds(alice).size();

        assertThat(alice.mesh("capsule", "publish", folder("other", "3"), "--as", "stable.legal")
                        .refused())
                .contains("mesh zone combine legal");
        assertThat(TestMesh.capsuleIds(alice)).hasSize(capsules);
        assertThat(alice.mesh("rollout", "promote", "stable.tool", "stable.legal")
                        .refused())
                .contains("mesh zone combine legal");

        alice.mesh("zone", "combine", "legal").done();
        alice.mesh("capsule", "publish", build, "--as", "stable.legal").done();
    }

    @Test
    void anotherFolderDoesNotReachTheReadersOfANameButAMovedOneDoes() throws IOException {
        Path crew = folder("crew", "minutes");
        alice.mesh("share", crew, "--as", "crew").done();
        Path other = Files.createDirectory(work.resolve("other"));
        Files.writeString(other.resolve("return.pdf"), "income");

        assertThat(alice.mesh("share", other, "--as", "crew").refused()).contains("another path", "--force");

        alice.mesh("share", Files.move(crew, work.resolve("moved")), "--as", "crew")
                .done();
        alice.mesh("share", other, "--as", "crew", "--force").done();
    }

    @Test
    void aSharedFileThatBecomesPrivateIsNeitherSentNorDeleted() throws IOException {
        Path reports = folder("reports", "overview");
        Path report = Files.writeString(reports.resolve("report.csv"), "first");
        alice.mesh("share", reports, "--as", "reports").done();
        Files.writeString(report, "second");
        Files.setPosixFilePermissions(report, PosixFilePermissions.fromString("rw-------"));

        assertThat(alice.mesh("share", reports, "--as", "reports").err()).contains("report.csv");

        alice.mesh("get", "reports", "-o", work.resolve("copy")).done();
        assertThat(work.resolve("copy/report.csv")).hasContent("first");
    }

    @Test
    void anUpdateKeepsNothingOfADeletedOrExcludedFile() throws IOException {
        Path team = folder("team", "minutes");
        Files.write(
                team.resolve("large"),
                new Random(1).ints(50_000).boxed().map(String::valueOf).toList());
        Files.writeString(team.resolve("pay.csv"), "salaries");
        Files.writeString(team.resolve("draft"), "plans");
        alice.mesh("share", team, "--as", "team").done();

        Files.delete(team.resolve("pay.csv"));
        alice.mesh("share", team, "--as", "team").done();
        assertThat(alice.client().send(ZoneApi.find("team")).retainedBytes()).isZero();

        alice.mesh("share", team, "--as", "team", "--exclude", "draft").done();
        assertThat(alice.client().send(ZoneApi.find("team")).retainedBytes()).isZero();
    }
}
