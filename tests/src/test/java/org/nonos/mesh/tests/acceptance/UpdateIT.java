package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.publish.ReadPolicy;
import org.nonos.mesh.ctl.publish.SharedFiles;
import org.nonos.mesh.ctl.publish.Source;

/** What updates read, keep and report. Commands and nodes run in this JVM. */
class UpdateIT {

    private static final FileTime IN_2019 = FileTime.from(Instant.parse("2019-05-01T10:00:01Z"));
    private static final AtomicInteger ZONES = new AtomicInteger();

    @AutoClose
    private static TestMesh mesh;

    private final String name = "zone-" + ZONES.incrementAndGet();
    private final Path source;
    private final Path copy;
    private String link = "";

    UpdateIT(@TempDir Path work) throws IOException {
        source = Files.createDirectory(work.resolve("source")).toRealPath();
        copy = work.resolve("copy");
    }

    @BeforeAll
    static void start() throws IOException {
        mesh = TestMesh.of(2).start();
        mesh.awaitLinked();
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(source.resolve(path).getParent());
        return Files.setLastModifiedTime(Files.writeString(source.resolve(path), text), IN_2019);
    }

    private String share(String... options) {
        var ran = mesh.node(1)
                .mesh(Stream.concat(Stream.of("share", source.toString(), "--as", name), Stream.of(options))
                        .toArray());
        link = ran.done();
        return ran.err();
    }

    /** Returns how many bytes of the files were sent to the node. */
    private long upload(boolean rescan, Path... busy) throws IOException {
        ReadPolicy policy = new ReadPolicy(
                Optional.of(ReadPolicy.cacheOf(mesh.node(1).folder(), name)), rescan, true, Set.of(busy));
        AtomicLong sent = new AtomicLong();
        try (SharedFiles files =
                        SharedFiles.ofFolder(List.of(source), List.of(), false, Source.Checks.FORMATS_ONLY, policy);
                NodeClient client = NodeClient.ofDataFolder(mesh.node(1).folder(), "")) {
            link = files.share(client, new ShareOptions(name, null, null, false, false, false), call -> call, sent::set)
                    .value()
                    .link();
        }
        return sent.get();
    }

    private String follow() {
        return mesh.node(2).mesh("follow", link, "--once", "-o", copy).done();
    }

    private String mode(String path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(copy.resolve(path)));
    }

    @Test
    void timesAndPrivateModesSurviveAndFollowTheOwners() throws IOException {
        Files.setPosixFilePermissions(write("d/private", "1"), PosixFilePermissions.fromString("rw-------"));
        write("open", "1");
        assertThat(share()).contains("leaving out d/private (only its owner can read it");
        share("--include-secrets");
        mesh.node(2).mesh("get", link, "-o", copy).done();
        assertThat(mode("d/private")).isEqualTo("rw-------");
        assertThat(Files.getLastModifiedTime(copy.resolve("open"))).isEqualTo(IN_2019);
        follow();

        Files.setPosixFilePermissions(source.resolve("d"), PosixFilePermissions.fromString("rwx------"));
        Files.setPosixFilePermissions(source.resolve("open"), PosixFilePermissions.fromString("rw-------"));
        Files.setLastModifiedTime(source.resolve("d/private"), FileTime.fromMillis(5_000));
        share("--include-secrets");
        follow();
        assertThat(List.of(mode("d"), mode("open"))).containsExactly("rwx------", "rw-------");
        assertThat(Files.getLastModifiedTime(copy.resolve("d/private"))).isEqualTo(FileTime.fromMillis(5_000));

        share("--no-times", "--include-secrets");
        mesh.node(2).mesh("get", link, "-o", copy, "--force").done();
        assertThat(Files.getLastModifiedTime(copy.resolve("open"))).isGreaterThan(IN_2019);
    }

    @Test
    void bothSidesCountChangesAndWhatIsReplacedCanBeRecovered() throws IOException {
        for (String path : List.of("a", "d/changed", "d/excluded", "d/gone", "edited", "é".repeat(100))) {
            write(path, "old");
        }
        share();
        assertThat(follow()).contains("6 files added");
        assertThat(share()).contains("no file has changed");

        write("d/changed", "new");
        write("d/new/file", "new");
        Files.delete(source.resolve("d/gone"));
        Files.writeString(copy.resolve("edited"), "own");
        assertThat(share("--exclude", "excluded")).contains("1 file added, 1 changed, 2 removed");
        var followed = mesh.node(2).mesh("follow", link, "--once", "-o", copy);

        assertThat(followed.done()).contains("1 file added, 1 changed, 2 removed; 1 file of yours kept");
        Path replaced =
                Path.of(followed.err().replaceFirst("(?s).* days in ", "").strip());
        assertThat(replaced.resolve("d/changed")).hasContent("old");
        assertThat(replaced.resolve("d/gone")).hasContent("old");
        assertThat(copy.resolve("d/changed")).hasContent("new");
        assertThat(follow()).contains("already", "1 file of yours kept");
        Files.delete(copy.resolve("edited"));
        assertThat(follow()).contains("1 file added").doesNotContain("kept");
    }

    @Test
    void onlyChangedFilesAreReadUnlessTheCacheIsStale() throws IOException {
        write("large", "x".repeat(1_000));
        write("small", "1");
        assertThat(upload(false)).isEqualTo(1_001);
        assertThat(upload(false)).isZero();
        Path cache = ReadPolicy.cacheOf(mesh.node(1).folder(), name);
        byte[] earlier = Files.readAllBytes(cache);

        write("small", "2");
        assertThat(upload(false)).isEqualTo(1);
        assertThat(upload(true)).isEqualTo(1_001);
        Files.write(cache, earlier);
        assertThat(upload(false)).isEqualTo(1_001);
    }

    @Test
    void aBusyFileKeepsWhatWasPublishedAndIsReadLater() throws IOException {
        write("busy", "1");
        write("quiet", "1");
        upload(false);

        write("quiet", "2");
        assertThat(upload(false, write("busy", "2"), write("new", "2"))).isEqualTo(1);
        follow();
        assertThat(copy.resolve("busy")).hasContent("1");
        assertThat(copy.resolve("quiet")).hasContent("2");
        assertThat(copy.resolve("new")).doesNotExist();
        assertThat(upload(false)).isEqualTo(2);
    }

    @Test
    void aDatabaseArrivesIntactWhileOnlyItsLogIsBusy() throws Exception {
        try (Connection writer = DriverManager.getConnection("jdbc:sqlite:" + source.resolve("app.db"));
                Statement sql = writer.createStatement()) {
            sql.executeUpdate(
                    "pragma journal_mode=wal; create table t(v); create index i on t(v); pragma wal_checkpoint(truncate); insert into t values (1)");
            upload(false);
            sql.executeUpdate(
                    "create table u(v); insert into t values (randomblob(90000)); pragma wal_checkpoint(truncate); insert into t values (3)");
            upload(false, source.resolve("app.db-wal"));
        }
        follow();

        assertThat(copy.resolve("app.db-wal")).doesNotExist();
        try (Connection reader = DriverManager.getConnection("jdbc:sqlite:" + copy.resolve("app.db"));
                Statement sql = reader.createStatement();
                var row = sql.executeQuery(
                        "select integrity_check || (select count(*) from t) from pragma_integrity_check")) {
            assertThat(row.getString(1)).isEqualTo("ok3");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "app.db"})
    void aWatchNoticesACommitThatChangesOnlyTheLog(String watched, @TempDir Path received) throws Exception {
        try (Connection writer = DriverManager.getConnection("jdbc:sqlite:" + source.resolve("app.db"));
                Statement sql = writer.createStatement()) {
            sql.executeUpdate("pragma journal_mode=wal; create table t(v); insert into t values (1)");
            TestNode owner = mesh.node(1);
            link = owner.mesh("share", source.resolve(watched), "--as", name).done();
            Process watch = new ProcessBuilder(
                            "../mesh",
                            "share",
                            source.resolve(watched).toString(),
                            "--as=" + name,
                            "--watch",
                            "--data=" + owner.folder(),
                            "--url=" + owner.client().url(),
                            "--token-file=" + owner.folder().resolve("gateway/admin-token"))
                    .redirectErrorStream(true)
                    .redirectOutput(received.resolve("log").toFile())
                    .start();
            try {
                for (int rows = 2; rows <= 4; rows++) {
                    sql.executeUpdate("insert into t values (1)");
                    await().atMost(TestMesh.LIMIT)
                            .failFast(() -> !watch.isAlive())
                            .pollInterval(Duration.ofSeconds(1))
                            .until(() -> sharedRows(received, watched.isEmpty()), Predicate.isEqual(rows));
                }
            } finally {
                watch.destroyForcibly().waitFor();
                System.out.println(Files.readString(received.resolve("log")));
            }
        }
    }

    private int sharedRows(Path parent, boolean isFolder) throws IOException, SQLException {
        Path got = Files.createTempDirectory(parent, "get").resolve("got");
        mesh.node(2).mesh("get", link, "-o", got).done();
        try (Connection reader =
                        DriverManager.getConnection("jdbc:sqlite:" + (isFolder ? got.resolve("app.db") : got));
                Statement sql = reader.createStatement();
                var row = sql.executeQuery("select count(*) from t")) {
            return row.getInt(1);
        }
    }

    @Test
    void sharingTheNameFromAnotherFolderEndsItsKeptWatch(@TempDir Path other) throws IOException {
        write("a", "1");
        share("--watch", "--keep", "--include-secrets");
        assertThat(share()).doesNotContain("the watch has ended");
        Files.writeString(other.resolve("a"), "2");

        assertThat(mesh.node(1).mesh("share", other, "--as", name).err()).contains("the watch has ended");
        assertThat(mesh.node(1).mesh("service", "jobs").done()).contains("shared from another source");
    }

    @Test
    void whatWasReplacedExpiresOnceThePeersAgreeOnTheTime() throws IOException {
        write("a", "1");
        share();
        follow();
        write("a", "2");
        share();
        String said = mesh.node(2).mesh("follow", link, "--once", "-o", copy).err();
        Path replaced = Path.of(said.replaceFirst("(?s).* days in ", "").strip());
        Path old = Files.move(replaced, replaced.resolveSibling("20190501T100001.000Z_1.1_1"));
        follow();

        assertThat(old).doesNotExist();
    }

    @Test
    void zerosArriveAsHoles() throws IOException {
        Path sparse = write("sparse", "a" + "\0".repeat(4 << 20) + "b" + "\0".repeat((4 << 20) - 2));
        share();
        follow();

        assertThat(Files.mismatch(sparse, copy.resolve("sparse"))).isNegative();
        try (Scanner used = new Scanner(
                new ProcessBuilder("du", "-k", copy.toString()).start().getInputStream(), UTF_8)) {
            assertThat(used.nextInt()).isLessThan(1_024);
        }
    }

    @Test
    void aLargeDownloadLeavesOnlyItsIndexInTheCache() throws IOException {
        byte[] content = new byte[33 << 20];
        new SplittableRandom(1).nextBytes(content);
        Files.write(source.resolve("large"), content);
        share();
        Path cache = Files.createDirectories(mesh.node(2).folder().resolve("gateway/zone-cache"));
        long before = PathUtils.sizeOfDirectory(cache);
        mesh.node(2).mesh("get", link, "-o", copy).done();

        assertThat(Files.mismatch(source.resolve("large"), copy.resolve("large")))
                .isNegative();
        assertThat(PathUtils.sizeOfDirectory(cache) - before).isBetween(1L, 500_000L);
    }
}
