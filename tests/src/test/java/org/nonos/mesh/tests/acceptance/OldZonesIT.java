package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The folders of an owner, a mirror and a follower of 0.2.0 and of 0.3.0, as {@code tests/upgrade} wrote them. Their zone may have expired by now. */
class OldZonesIT {

    @ParameterizedTest
    @ValueSource(strings = {"zones", "zones-0.3.0"})
    void theZoneItsTicketAndItsNameGoOnWorking(String prefix, @TempDir Path work) throws IOException {
        List<String> roles = List.of("owner", "mirror", "follower");
        try (TestMesh mesh = TestMesh.of(3)
                .settings(
                        "--mesh.realm=many-nodes",
                        "--mesh.gateway.passphrase-optional=true",
                        "--mesh.gateway.passphrase-file=" + work.resolve("missing"))
                .beforeStart(it -> it.nodes()
                        .forEach(node -> OldDataIT.unpack(
                                "/data/" + prefix + "-" + roles.get(node.number() - 1) + ".zip", node.folder())))
                .start()) {
            mesh.awaitLinked();
            TestNode owner = mesh.node(1);
            TestNode follower = mesh.node(3);
            Path notes = work.resolve("notes");
            owner.mesh("zone", "renew", "notes").done();
            follower.mesh("get", "alice", "-o", notes).done();
            assertThat(notes.resolve("today")).hasContent("before the upgrade");

            Files.writeString(notes.resolve("today"), "after it");
            assertThat(owner.mesh("share", notes, "--as", "notes", "--json").done())
                    .contains("\"mirrored\"", "\"1.3\"");
            owner.stop();
            follower.mesh("follow", "alice", "--once", "-o", work.resolve("copy"))
                    .done();
            assertThat(work.resolve("copy/today")).hasContent("after it");
            assertThat(work.resolve("copy/first")).hasContent("unchanged");
        }
    }
}
