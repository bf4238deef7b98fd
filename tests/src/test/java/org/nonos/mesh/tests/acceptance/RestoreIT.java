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
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.expose.NewServiceJson;
import org.nonos.mesh.admin.expose.ServiceJson;
import org.nonos.mesh.admin.follow.FollowApi;
import org.nonos.mesh.admin.zone.GrantJson;
import org.nonos.mesh.admin.zone.MirrorApi;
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

    @Test
    void aRestoredServiceAndTicketWaitForTheOperator() throws IOException {
        try (TestMesh mesh = TestMesh.of(2).start()) {
            mesh.awaitLinked();
            TestNode server = mesh.node(2);
            server.client().send(ExposeApi.add(new NewServiceJson(9, null, true, null)));
            String ticket = server.mesh("mirror", "invite", "--quota", "1G").done();
            server.mesh("backup", work.resolve("node.zip")).done();
            restore(server);
            server.start();
            mesh.awaitLinked();

            ServiceJson service = server.client().send(ExposeApi.list()).items().getFirst();
            assertThat(service.state()).isEqualTo("suspended");
            assertThat(server.mesh("status").out()).contains("GATEWAY-SERVICE-SUSPENDED", "GATEWAY-MIRROR-SUSPENDED");
            assertThat(mesh.node(1).mesh("mirror", "use", ticket).refused()).contains("revoked");

            server.mesh("expose", "--confirm", service.id()).done();
            GrantJson grant = server.client()
                    .list(MirrorApi.grants())
                    .filter(GrantJson::suspended)
                    .findFirst()
                    .orElseThrow();
            server.mesh("mirror", "confirm", grant.grantId()).done();
            mesh.node(1).mesh("mirror", "use", ticket).done();
            server.restart();
            assertThat(server.mesh("status").out()).doesNotContain("SUSPENDED");
        }
    }

    private void backUpAndRestore(TestNode server) throws IOException {
        assertThat(server.mesh("backup", work.resolve("node.zip")).err()).contains("not the node's own: site");
        assertThat(restore(server)).contains("realm-key.from-backup");
    }

    private String restore(TestNode server) throws IOException {
        Path restored = server.folder().resolveSibling("restored");
        server.stop();
        String printed =
                Typed.mesh(restored, "restore", work.resolve("node.zip")).done();
        Files.move(server.folder(), server.folder().resolveSibling("broken"));
        Files.move(restored, server.folder());
        return printed;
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
