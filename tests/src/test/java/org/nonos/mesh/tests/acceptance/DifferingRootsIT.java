package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.node.NodeApi;

/** A member with another proof cycle stays linked but takes no capsules, so its roots keep differing until the setting is corrected. */
@Tag("long")
@Weight(Weight.WAITING)
class DifferingRootsIT {
    @Test
    void aMemberWhoseRootsKeepDifferingIsNamedUntilTheyAgree(@TempDir Path work) throws IOException {
        try (TestMesh mesh = TestMesh.of(2).start()) {
            TestNode alice = mesh.node(1);
            TestNode bob = mesh.node(2);
            alice.mesh("peers", "name", TestMesh.address(bob), "bob").done();
            bob.restart("--mesh.cycle-seconds=30");
            mesh.awaitLinked();
            alice.mesh("capsule", "publish", Files.writeString(work.resolve("notes.txt"), "notes"))
                    .done();
            assertThat(findings(alice)).isEmpty();

            await().atMost(TestMesh.LIMIT.plusMinutes(3))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> !findings(alice).isEmpty());
            assertThat(findings(alice)).singleElement().asString().endsWith(": bob.");
            assertThat(alice.mesh("peers", "members").done()).contains("keep differing");

            bob.restart();
            mesh.awaitLinked();
            await().atMost(TestMesh.LIMIT).until(() -> findings(alice).isEmpty());
        }
    }

    private static List<String> findings(TestNode node) {
        return node.client().send(NodeApi.status()).layers().stream()
                .flatMap(layer -> layer.findings().stream())
                .filter(it -> it.code().equals("GATEWAY-MEMBERS-DIFFER"))
                .map(it -> it.sentence())
                .toList();
    }
}
