package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.install.PersistedPaths;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.report.FollowerReport;

/** An application writes into its release. The hook fails for every release that contains the word "bad". */
@DisabledOnOs(OS.WINDOWS)
class ApplicationDataTest extends WithFakeReleases {
    private static final List<String> NONE = List.of();
    private static final String DATABASE = "shop.db=SQLite format 3\0";

    @BeforeEach
    void failForBadReleases() {
        atomic = true;
        afterHook = _ -> {
            if (content().contains("bad")) {
                throw new HookFailure("ended with status 3");
            }
        };
    }

    private String install(String version) throws Exception {
        String id = release("main.js=" + version, DATABASE, "uploads/.gitkeep=");
        succeeds(NONE);
        return id;
    }

    private void takeOrders(Path folder) throws IOException {
        write(folder, DATABASE + "orders");
        write(folder, "shop.db-wal=more");
        write(folder, "uploads/2027/photo=mine");
    }

    private void assertHasOrders() {
        assertThat(out().resolve("shop.db")).content().endsWith("orders");
        assertThat(out().resolve("uploads/2027/photo")).hasContent("mine");
    }

    private String lastReason() {
        node.tick();
        return reports.getLast().reason();
    }

    private FollowerReport.State lastState() {
        node.tick();
        return reports.getLast().state();
    }

    @Test
    void everythingComesThroughReleasesUndosRollbacksAndRepairs() throws Exception {
        String first = install("1");
        install("2");
        takeOrders(out());
        write(out(), "app.log.2027-01-08=line");
        write(out(), "node_modules/a/index.js=1");
        Files.createSymbolicLink(out().resolve("public"), out().toRealPath().resolve("uploads"));
        point(first);
        succeeds(NONE);
        assertHasOrders();
        assertThat(lastState()).isEqualTo(FollowerReport.State.CURRENT);

        release("main.js=bad", DATABASE);
        assertThat(fails(NONE)).contains("started again");
        install("3");
        Files.delete(out().resolve("main.js"));
        succeeds(NONE);
        assertHasOrders();
        assertThat(content()).contains("app.log.2027-01-08=line", "main.js=3", "node_modules/a/index.js=1");
        assertThat(out().resolve("public").toRealPath())
                .isEqualTo(out().resolve("uploads").toRealPath());
        assertThat(out().resolve("shop.db").toRealPath().resolveSibling("shop.db-wal"))
                .hasContent("more");
        assertThat(lastState()).isEqualTo(FollowerReport.State.CURRENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"deleted", "redirected", "redirected and undone", "replaced by a folder"})
    void everythingSurvivesAnAccidentWithTheLink(String accident) throws Exception {
        String first = install("1");
        Path older = Files.readSymbolicLink(out());
        install("2");
        takeOrders(out());
        Files.delete(out());
        if (accident.startsWith("redirected")) {
            Files.createSymbolicLink(out(), older);
        }
        if (accident.endsWith("undone")) {
            point(first);
        }
        if (!accident.equals("deleted")) {
            write(out(), "uploads/later=mine");
        }

        succeeds(NONE);

        assertHasOrders();
        assertThat(lastState()).isEqualTo(FollowerReport.State.CURRENT);
        install("3");
        assertHasOrders();
        assertThat(Files.exists(out().resolve("uploads/later"))).isEqualTo(!accident.equals("deleted"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anOpenDatabaseThatIsStillEmptyKeepsOneRealPath() throws Exception {
        install("1");
        Path database = out().toRealPath().resolve("new.db");
        try (RandomAccessFile _ = new RandomAccessFile(database.toFile(), "rw");
                OutputStream _ = Files.newOutputStream(out().resolve("empty.log"))) {
            install("2");
            install("3");
        }
        assertThat(out().resolve("new.db").toRealPath()).isEqualTo(database);
        assertThat(Files.isSymbolicLink(out().resolve("empty.log"))).isFalse();
    }

    @Test
    void theLossOfADatabasesFolderFailsTheFollow() throws Exception {
        install("1");
        Path home = out().toRealPath();
        write(out(), "own.db=SQLite format 3\0orders");
        install("2");
        Files.move(home, work.resolve("elsewhere"));

        assertThat(fails(NONE)).contains("own.db is a link into", "which is gone");
    }

    @Test
    void whatTheApplicationHasDeletedDoesNotReturnWithAnUndo() throws Exception {
        String first = install("1");
        write(out(), "uploads/secret=1");
        write(out(), "cache/page=1");
        install("2");
        Files.delete(out().resolve("uploads/secret"));
        FileTrees.delete(out().resolve("cache"));
        succeeds(NONE);
        point(first);
        succeeds(NONE);
        assertThat(out().toFile().list()).containsOnly("main.js", "shop.db", "uploads");
        assertThat(content()).doesNotContain("secret");
    }

    @Test
    void aProgramThatStillRunsInTheOldFolderLosesNothing() throws Exception {
        install("1");
        Path old = out().toRealPath();
        write(old, "app.log=monday");
        write(old, "state.json=1");
        write(old, "mail/1=first");
        install("2");
        Files.move(old.resolve("app.log"), old.resolve("app.log.1"));
        write(old, "app.log=tuesday");
        write(old, "state.tmp=2");
        write(old, "mail/2=second");
        write(old, "uploads/late=photo");
        succeeds(NONE);
        Files.move(old.resolve("state.tmp"), old.resolve("state.json"), StandardCopyOption.ATOMIC_MOVE);
        succeeds(NONE);
        assertThat(content())
                .contains(
                        "app.log=tuesday app.log.1=monday mail/1=first mail/2=second",
                        "state.json=2",
                        "uploads/late=photo")
                .doesNotContain("state.tmp");
        assertThat(lastReason()).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileThatTheOldProgramSavesAsItStopsReachesTheNewOneDuringTheHook() throws Exception {
        install("1");
        Path old = out().toRealPath();
        write(old, "state.json=1");
        afterHook = _ -> {
            write(old, "state.tmp=2");
            Files.move(old.resolve("state.tmp"), old.resolve("state.json"), StandardCopyOption.ATOMIC_MOVE);
            Awaitility.await()
                    .untilAsserted(() -> assertThat(out().resolve("state.json")).hasContent("2"));
        };
        install("2");
    }

    @Test
    void aServerIsNotCurrentWhileTwoProgramsHaveWrittenTheSamePath() throws Exception {
        install("1");
        Path old = out().toRealPath();
        install("2");
        write(old, "state.json=old");
        write(out(), "state.json=new");
        assertThat(fails(NONE)).contains("lacks data", old.getFileName().toString(), "state.json");
        assertThat(lastState()).isEqualTo(FollowerReport.State.FAILED);
        assertThat(content(work)).contains("state.json=old", "state.json=new");

        Files.delete(old.resolve("state.json"));
        succeeds(NONE);
        assertThat(lastState()).isEqualTo(FollowerReport.State.CURRENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"WAL", "DELETE"})
    @Tag("slow")
    void aDatabaseThatIsOpenDuringTheSwitchesLosesNoRow(String journal) throws Exception {
        String first = release("main.js=1", "other=1");
        succeeds(NONE);
        String url = "jdbc:sqlite:" + out().resolve("orders.db");
        try (Connection early = DriverManager.getConnection(url);
                Statement old = early.createStatement()) {
            old.execute("PRAGMA journal_mode=" + journal);
            old.execute("CREATE TABLE orders (n)");
            for (String next : List.of(release("main.js=2"), first, release("main.js=3"))) {
                point(next);
                succeeds(NONE);
                old.execute("INSERT INTO orders VALUES (1)");
                try (Connection late = DriverManager.getConnection(url);
                        Statement fresh = late.createStatement()) {
                    fresh.execute("INSERT INTO orders VALUES (10)");
                }
            }
        }
        try (Connection last = DriverManager.getConnection(url);
                Statement query = last.createStatement();
                ResultSet sum = query.executeQuery("SELECT sum(n) FROM orders")) {
            assertThat(sum.getInt(1)).isEqualTo(33);
        }
        assertThat(notes).anyMatch(it -> it.contains("orders.db stays in"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void aCrashDuringTheSwitchLosesNothing(int step) throws Exception {
        install("1");
        takeOrders(out());
        write(out(), "mail/1=first");
        release("main.js=2", DATABASE, "uploads/.gitkeep=");
        AtomicInteger steps = new AtomicInteger();
        beforeStep = () -> {
            if (steps.incrementAndGet() == step) {
                throw new IllegalStateException("crash");
            }
        };
        assertThatThrownBy(() -> succeeds(NONE)).hasMessage("crash");
        assertHasOrders();
        succeeds(NONE);
        assertHasOrders();
        assertThat(content()).contains("mail/1=first", "main.js=2");
    }

    @Test
    @Tag("slow")
    void aChangedDatabaseOfTheReleaseCanBePersistedLater() throws Exception {
        install("1");
        takeOrders(out());
        install("1b");
        release("main.js=2", DATABASE + "another seed", "uploads/.gitkeep=");
        assertThat(fails(NONE)).contains("other content", "--persist shop.db");
        assertThat(content()).contains("main.js=1b");

        persisted = List.of("shop.db", "uploads/");
        succeeds(NONE);
        assertThat(content()).contains("main.js=2");
        assertHasOrders();
        assertThat(work.resolve("app.data/shop.db-wal")).hasContent("more");

        // The folder remembers the paths.
        persisted = NONE;
        String third = install("3");
        release("main.js=bad", DATABASE + "another seed");
        assertThat(fails(NONE)).contains("started again");
        assertHasOrders();
        install("5");
        point(third);
        succeeds(NONE);
        assertHasOrders();
        assertThat(lastReason()).isEmpty();
        assertThat(Files.readSymbolicLink(out().resolve("shop.db"))).isRelative();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstReleaseSeedsThePathsAndNoCheckSeesLiveData(boolean withProof) throws Exception {
        List<String> required = withProof ? KEY : NONE;
        persisted = List.of("shop.db", "uploads/", "var/cache/");
        check = Optional.of(run -> write(run.folder().orElseThrow(), DATABASE + "checked"));
        release("main.js=1", DATABASE);
        succeeds(required);
        assertThat(work.resolve("app.data/shop.db")).content().endsWith("checked");
        assertThat(out().resolve("var/cache")).isDirectory();
        write(out(), DATABASE + "orders");
        write(out(), "uploads/2027/photo=mine");
        release("main.js=2", DATABASE);
        succeeds(required);
        succeeds(required);
        assertHasOrders();
    }

    @Test
    void whatTheCheckHasMadeBelongsToTheApplicationOnceItChanges() throws Exception {
        check = Optional.of(run -> {
            write(run.folder().orElseThrow(), "made/state=empty");
            Files.copy(
                    run.folder().orElseThrow().resolve("main.js"),
                    run.folder().orElseThrow().resolve("made/built"));
        });
        install("1");
        write(out(), "made/state=mine");
        install("2");
        install("3");
        assertThat(content()).contains("made/built=3 made/state=mine");
    }

    @Test
    void anUndoIsNotHeldUpButFailsWhileAChangedFileStaysBehind() throws Exception {
        String first = install("1");
        install("2");
        write(out(), "main.js=mine");
        Path second = out().toRealPath();
        point(first);
        assertThat(fails(NONE)).contains("lacks data", second.getFileName().toString());
        assertThat(content()).contains("main.js=1");
        assertThat(second.resolve("main.js")).hasContent("mine");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noReleaseBeginsAgainWithoutTheData(boolean leavesMountPoint) throws Exception {
        persisted = List.of("shop.db", "uploads/");
        install("1");
        write(out(), DATABASE + "orders");
        write(out(), "uploads/2027/photo=mine");
        Path away = Files.move(work.resolve("app.data"), work.resolve("away"));
        persisted = NONE;
        if (leavesMountPoint) {
            Files.createDirectory(work.resolve("app.data"));
        }
        release("main.js=2", DATABASE);
        assertThat(fails(NONE)).contains("app.data is missing");

        Files.deleteIfExists(work.resolve("app.data"));
        Files.move(away, work.resolve("app.data"));
        succeeds(NONE);
        assertHasOrders();
    }

    @Test
    void underARequiredProofAChangeIsSetAsideAndReported() throws Exception {
        release("config.php=1", "main=1");
        succeeds(KEY);
        write(out(), "config.php=mine");
        assertThat(fails(KEY)).contains("undone changes to config.php", "/kept/");
        assertThat(content()).isEqualTo("config.php=1 main=1");
        assertThat(content(work)).contains("config.php=mine");
    }

    @Test
    void anOpenDatabaseDoesNotMove() throws Exception {
        install("1");
        takeOrders(out());
        persisted = List.of("shop.db");
        try (FileChannel open = FileChannel.open(out().resolve("shop.db"), StandardOpenOption.WRITE);
                FileLock _ = open.lock()) {
            assertThat(fails(NONE)).contains("stop the application");
        }
        assertThat(out().resolve("shop.db-wal")).isRegularFile();
    }

    @Test
    void aFileThatHasReplacedItsLinkIsNeitherOverwrittenNorLeftBehind() throws Exception {
        persisted = List.of("state.json");
        install("1");
        write(out(), "state.json=old");
        Files.delete(out().resolve("state.json"));
        write(out(), "state.json=new");
        release("main.js=2");
        assertThat(fails(NONE)).contains("data at a persisted path");
        assertThat(content(work)).contains("app.data/state.json=old", "state.json=new");
    }

    @Test
    void anInstallationByHandHandsItsDatabaseOver() throws Exception {
        takeOrders(out());
        write(out(), "old.js=1");
        release("main.js=1");
        try (FileChannel open = FileChannel.open(out().resolve("shop.db"), StandardOpenOption.WRITE);
                FileLock _ = open.lock()) {
            assertThat(fails(NONE)).contains("stop the application");
        }
        succeeds(NONE);
        FileTrees.delete(work.resolve("app.before-mesh-1"));
        assertHasOrders();
        assertThat(out().resolve("shop.db-wal")).hasContent("more");
    }

    @Test
    @Tag("slow")
    void aFolderWithoutAtomicGetsItsFilesBackWhenTheHookFails() throws Exception {
        atomic = false;
        release("main=1", "gone=1");
        succeeds(NONE);
        write(out(), "photo=mine");
        release("main=bad", "new=1");
        assertThat(fails(NONE)).contains("started again");
        assertThat(fails(NONE)).contains("started again");
        assertThat(hooked).containsExactly("gone=1 main=1", "main=bad new=1 photo=mine", "gone=1 main=1 photo=mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "/var/lib/shop", "../shop.db", "a/../..", "~/data", "*.db"})
    void onlyAPathWithinTheReleaseCanBePersisted(String typed) {
        assertThat(PersistedPaths.parse(typed)).isEmpty();
        assertThat(PersistedPaths.parse(" ./var//uploads/ ")).hasValue("var/uploads/");
    }

    @Test
    void aWaitingReleaseThatHasFailedElsewhereIsSkipped() throws Exception {
        install("1");
        delay = FollowDelay.parse("10min").asOptional().orElseThrow();
        refusedElsewhere.add(release("main.js=broken"));
        follow(NONE, false);
        nowMillis += 11 * MINUTE;
        assertThat(fails(NONE)).contains("canary has refused");
        node.tick();
        assertThat(reports.getLast().details().refused()).isZero();
        release("main.js=3");
        follow(NONE, false);
        nowMillis += 11 * MINUTE;
        succeeds(NONE);
        assertThat(hooked).hasSize(2).endsWith("main.js=3");
    }
}
