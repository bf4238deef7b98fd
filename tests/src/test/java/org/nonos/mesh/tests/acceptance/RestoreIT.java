package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.protocol.realm.RealmKeys;

/** Restores node 2 under another name, moves the folder into place, and starts the node. */
class RestoreIT {

    private static final String LABEL = "stable.shop";

    @TempDir
    Path work;

    @Test
    void aRestoredNodeHasNoOldKeyAndItsFollowWaitsForTheOperator() throws IOException {
        Path key = Files.writeString(work.resolve("key"), RealmKeys.generate(new SecureRandom()));
        try (TestMesh mesh =
                TestMesh.of(2).settings("--mesh.realm-key-file=" + key).start()) {
            TestNode publisher = mesh.node(1);
            TestNode server = mesh.node(2);
            Path ownKey = Files.copy(key, server.folder().resolve("realm-key"));
            String keySetting = "--mesh.realm-key-file=" + ownKey;
            mesh.awaitLinked();
            String first = publish(publisher, "one");
            String follow = "--mesh.gateway.follows=seed " + LABEL + " link="
                    + publisher.client().send(ZoneApi.show("shop")).link() + " folder="
                    + server.folder().resolve("site");
            server.restart(keySetting, follow);
            awaitFollow(server, "current", first);

            backUpAndRestore(server);

            assertThatThrownBy(() -> server.start(keySetting, follow)).hasStackTraceContaining("does not exist");
            Files.copy(key, ownKey);
            server.restart(keySetting, follow);
            awaitFollow(server, "current", first);
            mesh.awaitLinked();
            String second = publish(publisher, "two");
            awaitFollow(server, "failed", first);
            assertThat(server.folder().resolve("site/current/index.html")).hasContent("one");
            assertThat(server.mesh("capsule", "ps").done()).contains("mesh capsule confirm " + LABEL);

            server.mesh("capsule", "confirm", LABEL).done();
            awaitFollow(server, "current", second);
        }
    }

    private void backUpAndRestore(TestNode server) throws IOException {
        Path backup = work.resolve("node.zip");
        Path restored = server.folder().resolveSibling("restored");
        assertThat(server.mesh("backup", backup).err()).contains("not the node's own: site");
        server.stop();
        assertThat(Typed.mesh(restored, "restore", backup).done()).contains("realm-key.from-backup");
        Files.move(server.folder(), server.folder().resolveSibling("broken"));
        Files.move(restored, server.folder());
    }

    private String publish(TestNode publisher, String text) throws IOException {
        Path site = Files.createDirectories(work.resolve("site"));
        Files.writeString(site.resolve("index.html"), text);
        return publisher.mesh("capsule", "publish", site, "--as", LABEL).id();
    }

    private static void awaitFollow(TestNode server, String state, String running) {
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(() -> assertThat(server.client().send(FollowApi.show(LABEL)))
                        .matches(
                                it -> it.state().equals(state)
                                        && it.running() != null
                                        && it.running().capsuleId().equals(running),
                                state + " at " + running));
    }
}
