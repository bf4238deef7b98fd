package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;

/** An owner's mistakes and accidents, with an invited mirror. Commands and nodes run in this JVM. */
class KeepingIT {
    @AutoClose
    private static TestMesh mesh;

    private static TestNode owner;
    private static TestNode mirror;

    @TempDir
    Path work;

    private Path source;

    @BeforeAll
    static void start() throws IOException {
        mesh = TestMesh.of(2).start();
        mesh.awaitLinked();
        owner = mesh.node(1);
        mirror = mesh.node(2);
        owner.mesh(
                        "mirror",
                        "use",
                        mirror.mesh("mirror", "invite", "--quota", "10M").done())
                .done();
    }

    @BeforeEach
    void writeSource() throws IOException {
        source = Files.createDirectory(work.resolve("source"));
        write("first");
    }

    private void write(String text) throws IOException {
        Files.writeString(source.resolve("note"), text);
    }

    private Path get(String link) throws IOException {
        Path copy = Files.createTempDirectory(work, "copy");
        mirror.mesh("get", link, "-o", copy).done();
        return copy;
    }

    @Test
    void anExclusionHoldsForCommandRestAndRestoreUntilItIsReset() throws IOException {
        Files.writeString(source.resolve("pay.csv"), "salaries");
        String link = owner.mesh("share", source, "--as", "docs").done();
        write("second");
        assertThat(owner.mesh("share", source, "--as", "docs", "--exclude", "pay.csv", "--exclude", "typo")
                        .err())
                .contains("\"typo\" matches nothing", "0 files added, 1 changed, 1 removed");
        assertThat(owner.mesh("share", "--as", "docs").err()).contains("no file has changed", "version 1.2");

        write("third");
        Typed.other("tar", "--sort=name", "-C", source, "-cf", work.resolve("tar"), ".")
                .done();
        owner.client()
                .send(ZoneApi.share(
                        HttpRequest.BodyPublishers.ofFile(work.resolve("tar")),
                        new ShareOptions("docs", null, null, false, false, false)));
        assertThat(get(link).toFile().list()).containsExactly("note");

        assertThat(owner.mesh("zone", "history", "docs").done()).containsSubsequence("1.3 (current)", "1.2", "1.1");
        owner.mesh("zone", "restore", "docs", "1.1").done();
        Path restored = get(link);
        assertThat(restored.resolve("note")).hasContent("first");
        assertThat(restored.resolve("pay.csv")).doesNotExist();

        // The upload named no source, so the earlier paths are forgotten.
        assertThat(owner.mesh("share", "--as", "docs").refused()).contains("give a PATH");
        owner.mesh("share", source, "--as", "docs", "--reset-excludes").done();
        assertThat(get(link).resolve("pay.csv")).exists();
    }

    @Test
    void anUpdateWithoutRoomWaitsWithStatus75() throws IOException {
        String link = owner.mesh("share", source, "--as", "full").done();
        byte[] large = new byte[11_000_000];
        new Random(1).nextBytes(large);
        Files.write(source.resolve("note"), large);
        Typed update = owner.mesh("share", "--as", "full");
        assertThat(update.status()).isEqualTo(75);
        assertThat(update.err()).contains("is full", "readers still get version 1.1");
        assertThat(get(link).resolve("note")).hasContent("first");
        owner.mesh("withdraw", "full").done();
    }

    @Test
    void aFreshUpdateEndsWithStatus75UntilTheEarlierMirrorKnowsOfIt() throws IOException {
        owner.mesh("share", source, "--as", "purged").done();
        write("second");
        mirror.stop();
        try {
            Typed update = owner.mesh("share", "--as", "purged", "--fresh", "--copies", "0", "--json");
            assertThat(update.status()).isEqualTo(75);
            assertThat(update.err()).contains("readers may still get the removed files", "not complete");
            assertThat(owner.client().send(ZoneApi.show("purged")).incomplete()).isTrue();
        } finally {
            mirror.restart();
            mesh.awaitLinked();
        }
        await().atMost(TestMesh.LIMIT)
                .until(() -> owner.mesh("share", "--as", "purged").status() == 0);
        owner.mesh("withdraw", "purged").done();
    }

    @Test
    void aNewMachineGetsEveryNamedZoneBackFromAnEarlierBackup() throws IOException {
        String older = owner.mesh("share", source, "--as", "older").done();
        owner.mesh("identity", "export", work.resolve("backup")).done();
        write("second");
        owner.mesh("share", "--as", "older").done();
        String younger =
                owner.mesh("share", source.resolve("note"), "--as", "younger").done();
        owner.stop();
        Files.move(owner.folder(), work.resolve("lost"));
        assertThat(owner.mesh("identity", "import", work.resolve("backup")).done())
                .contains("zone recover");
        owner.restart();
        mesh.awaitLinked();

        assertThat(owner.mesh("zone", "rotate", "older").refused()).contains("--adopt", "--overwrite");
        assertThat(owner.mesh("share", "--as", "older").refused()).contains("zone recover");
        owner.mesh("zone", "recover", "-o", work.resolve("back")).done();
        for (Map.Entry<String, String> zone :
                Map.of("older", older, "younger", younger).entrySet()) {
            Path note = work.resolve("back").resolve(zone.getKey()).resolve("note");
            assertThat(note).hasContent("second");
            Files.writeString(note, "third");
            assertThat(owner.mesh("share", "--as", zone.getKey()).done()).isEqualTo(zone.getValue());
            assertThat(get(zone.getValue()).resolve("note")).hasContent("third");
        }
        owner.mesh("zone", "rotate", "older").done();
        assertThat(owner.mesh("zone", "show", "older").done()).contains("//min=2.1");
    }

    @Test
    void aWatchReachesItsFollowerOutlastsAnUnmountedDiskAndEndsWithItsLink() throws Exception {
        Path copy = work.resolve("followed");
        String link = owner.mesh("share", source, "--as", "live").done();
        ExecutorService commands = Executors.newCachedThreadPool();
        try {
            Future<Typed> watch = commands.submit(() -> owner.mesh("share", "--as", "live", "--watch"));
            Future<Typed> follow = commands.submit(() -> mirror.mesh("follow", link, "-o", copy));
            awaitStatus(owner, "1.1 at");
            awaitStatus(mirror, "1.1 at");
            Files.writeString(Files.createDirectories(source.resolve("a/b")).resolve("new"), "new");
            awaitContent(copy.resolve("a/b/new"), "new");

            Files.move(source, work.resolve("disk"));
            Files.createDirectory(source);
            awaitStatus(owner, "would remove all");
            assertThat(copy.resolve("note")).hasContent("first");
            Files.move(work.resolve("disk"), source, StandardCopyOption.REPLACE_EXISTING);
            write("second");
            awaitContent(copy.resolve("note"), "second");

            owner.mesh("withdraw", "live").done();
            write("third");
            assertThat(watch.get().refused()).contains("the watch has ended");
            assertThat(follow.get().refused()).contains("Following has ended");
        } finally {
            commands.shutdownNow();
        }
    }

    private static void awaitStatus(TestNode node, String text) {
        await().atMost(TestMesh.LIMIT)
                .pollInterval(TestMesh.POLL)
                .untilAsserted(() -> assertThat(node.mesh("status").done()).contains(text));
    }

    private static void awaitContent(Path file, String text) {
        await().atMost(TestMesh.LIMIT).untilAsserted(() -> assertThat(file).hasContent(text));
    }
}
