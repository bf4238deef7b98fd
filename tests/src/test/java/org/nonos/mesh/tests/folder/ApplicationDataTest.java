package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.follow.HookFailure;
import org.nonos.mesh.install.PersistedPaths;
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

    @Test
    void aRepairRestoresTheCodeAndReportsTheData() throws Exception {
        install("1");
        takeOrders(out());
        write(out(), "main.js=damaged");
        succeeds(NONE);
        assertHasOrders();
        assertThat(content()).contains("main.js=1", "shop.db-wal=more");
        assertThat(lastReason())
                .contains("holds data", "--persist shop.db --persist uploads/")
                .doesNotContain("photo");
        assertThat(reports.getLast().state()).isEqualTo(FollowerReport.State.CURRENT);
    }

    @Test
    @Tag("slow")
    void aReleaseWaitsUntilTheDataIsPersistedAndThenNothingIsLost() throws Exception {
        install("1");
        takeOrders(out());
        release("main.js=2", DATABASE, "uploads/.gitkeep=");
        assertThat(fails(NONE)).contains("would leave the data", "--persist shop.db --persist uploads/");
        assertThat(content()).contains("main.js=1");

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

    @Test
    void dataThatAppearsDuringTheDownloadStopsTheSwitch() throws Exception {
        install("1");
        check = Optional.of(_ -> takeOrders(out()));
        release("main.js=2");
        assertThat(fails(NONE)).contains("would leave the data");
        assertHasOrders();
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
    void aDatabaseThatTheCheckHasMadeIsDataOnceItChanges() throws Exception {
        check = Optional.of(run -> write(run.folder().orElseThrow(), "made.db=empty"));
        install("1");
        install("2");
        Files.setLastModifiedTime(
                out().resolve("made.db"), FileTime.from(Instant.now().plusSeconds(1)));
        release("main.js=3");
        assertThat(fails(NONE)).contains("--persist made.db");
    }

    @Test
    void anUndoIsNotHeldUpButNamesTheDataThatStays() throws Exception {
        String first = install("1");
        install("2");
        takeOrders(out());
        Path second = out().toRealPath();
        point(first);
        succeeds(NONE);
        assertThat(content()).contains("main.js=1");
        assertThat(lastReason()).contains("lacks the data", second.getFileName().toString());
        persisted = List.of("shop.db", "uploads/");
        succeeds(NONE);
        assertHasOrders();
    }

    @Test
    @Tag("slow")
    void theWarningAboutStrandedDataOutlastsLaterReleases() throws Exception {
        // Other tests start nodes through a folder named app, which would count as a use of the old release.
        outName = "stranded";
        String first = install("1");
        install("2");
        takeOrders(out());
        point(first);
        succeeds(NONE);
        install("3");
        install("4");
        install("5");
        assertThat(lastReason()).contains("lacks the data");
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
    void aRepairOfCodeStaysOnShowAndAnExecutableBitMakesNoCode() throws Exception {
        release("config.php=1", "*notes.json=1");
        succeeds(NONE);
        write(out(), "config.php=mine");
        succeeds(NONE);
        assertThat(lastReason()).contains("undone changes to config.php", "/kept/");
        write(out(), "*notes.json=mine");
        succeeds(NONE);
        assertThat(content()).isEqualTo("config.php=1 *notes.json=mine");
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
        assertThat(fails(NONE)).contains("has data at that path too");
        assertThat(content(work)).contains("app.data/state.json=old", "state.json=new");
    }

    @Test
    void anInstallationByHandHandsItsDatabaseOver() throws Exception {
        takeOrders(out());
        write(out(), "old.js=1");
        release("main.js=1");
        assertThat(fails(NONE)).contains("--persist shop.db");
        persisted = List.of("shop.db", "uploads/");
        succeeds(NONE);
        assertHasOrders();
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
