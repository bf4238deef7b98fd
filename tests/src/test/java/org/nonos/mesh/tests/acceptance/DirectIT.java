package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.zone.ZoneApi;

/** The hops that files take in a mesh with room for full circuits. */
class DirectIT {
    @TempDir
    Path work;

    private static long singleHops(TestNode node) {
        return node.client().send(PeerApi.circuits(200)).items().stream()
                .filter(it -> it.path().size() == 1 && it.anonymity().contains("direct"))
                .count();
    }

    private static String route(TestNode owner, String zone) {
        return owner.client().send(ZoneApi.route(zone)).kind();
    }

    @Test
    void filesSkipTheRelaysOnlyByTheUsersChoice() throws IOException {
        byte[] content = new byte[6_000_000];
        new Random(1).nextBytes(content);
        Path file = Files.write(work.resolve("file"), content);
        try (TestMesh mesh = TestMesh.of(4).start()) {
            mesh.awaitLinked();
            mesh.awaitMapped();
            TestNode owner = mesh.node(1);
            TestNode reader = mesh.node(2);
            String mirror = TestMesh.address(mesh.node(3));
            owner.mesh(
                            "mirror",
                            "use",
                            mesh.node(3)
                                    .mesh("mirror", "invite", "--quota", "1G")
                                    .done())
                    .done();

            String link = owner.mesh("share", file, "--as", "relayed").done();
            reader.mesh("get", link, "-o", work.resolve("relayed")).done();
            assertThat(work.resolve("relayed")).hasBinaryContent(content);
            assertThat(route(owner, "relayed")).isEqualTo("relayed");
            assertThat(singleHops(owner) + singleHops(reader)).isZero();

            owner.mesh("share", file, "--as", "direct", "--direct", "--mirror", mirror)
                    .done();
            assertThat(reader.mesh("get", link, "--direct", "-o", work.resolve("direct"))
                            .err())
                    .contains(mirror);
            assertThat(work.resolve("direct")).hasBinaryContent(content);
            assertThat(route(owner, "direct")).isEqualTo("direct");
            assertThat(singleHops(owner)).isPositive();
            assertThat(singleHops(reader)).isPositive();
            assertThat(reader.mesh("get", link, "--direct", "--whole").refused())
                    .contains("--whole");

            assertThat(owner.mesh("share", file, "--as", "direct", "--mirror", "open")
                            .refused())
                    .contains("other mirrors");

            reader.mesh("mirror", "direct", mirror).done();
            assertThat(reader.mesh("mirror", "direct").done()).isEqualTo(mirror);
            Path followed = work.resolve("followed");
            assertThat(reader.mesh("follow", link, "--once", "--json", "-o", followed)
                            .done())
                    .contains(mirror);
            assertThat(reader.mesh("follow", link, "--once", "--json", "--no-direct", "-o", followed)
                            .done())
                    .doesNotContain(mirror);
            reader.mesh("mirror", "direct", "--off", mirror).done();
            assertThat(reader.mesh("follow", link, "--once", "--json", "-o", followed)
                            .done())
                    .doesNotContain(mirror);
        }
    }
}
