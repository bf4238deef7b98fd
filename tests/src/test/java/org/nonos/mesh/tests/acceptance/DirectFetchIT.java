package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.zone.ZoneApi;

/** Node 2 fetches, seeds and follows with {@code --direct}. */
class DirectFetchIT {
    private static final String SHOP = "stable.shop";

    @TempDir
    Path work;

    @Test
    void everyPublicFetchCanSkipTheRelaysAndNoHiddenOneCan() throws Exception {
        try (TestMesh mesh = TestMesh.of(2).start()) {
            mesh.awaitLinked();
            TestNode publisher = mesh.node(1);
            TestNode server = mesh.node(2);
            String first = publish(publisher, "one");
            assertThatThrownBy(
                            () -> server.client().send(CapsuleApi.fetch(first, FetchOptions.UNLISTED.withDirect(true))))
                    .hasMessageContaining("cannot be unlisted");
            assertThat(server.mesh("capsule", "start", SHOP, "--follow", "--direct")
                            .refused())
                    .contains("hidden site");

            Typed fetch = server.mesh("capsule", "fetch", first, "--direct");
            assertThat(fetch.done()).contains("no anonymity");
            assertThat(fetch.err()).contains("IP address");
            assertFetchedDirectly(server, first);

            String second = publish(publisher, "two");
            server.mesh("seed", second, "--direct").done();
            assertFetchedDirectly(server, second);

            String third = publish(publisher, "three", "--as", SHOP);
            server.mesh(
                            "name",
                            "add",
                            "shop",
                            publisher.client().send(ZoneApi.find("shop")).link())
                    .done();
            server.mesh("seed", SHOP, "--follow", "--direct").done();
            assertFetchedDirectly(server, third);

            server.restart();
            assertThat(server.mesh("capsule", "ps").done()).contains("seed, direct");
        }
    }

    private String publish(TestNode publisher, String text, Object... options) throws IOException {
        Path file = Files.writeString(work.resolve(text), text);
        return publisher
                .mesh(Stream.concat(Stream.of("capsule", "publish", file), Stream.of(options))
                        .toArray())
                .id();
    }

    /** The words of a leg come from routing, which has built its circuit. */
    private static void assertFetchedDirectly(TestNode node, String id) {
        assertThat(node.client()
                        .list(CapsuleApi.transfers())
                        .filter(it -> it.capsuleId().equals(id))
                        .flatMap(it -> it.legs().stream()))
                .anyMatch(leg -> leg.shards() > 0 && leg.anonymity().equals("no anonymity: direct by choice"));
    }
}
