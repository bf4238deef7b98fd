package org.nonos.mesh.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJsonBuilder;
import org.nonos.mesh.platform.file.FileTrees;
import org.nonos.mesh.zone.ZoneEntry;

class FollowedFolderTest {

    @TempDir
    Path work;

    private final SortedMap<String, String> files = new TreeMap<>(ZoneEntry.PATH_ORDER);
    private String zone = "z";
    private int revision;
    private Runnable beforeStep = () -> {};
    private Action duringDownload = () -> {};

    private interface Action {
        void run() throws IOException;
    }

    /** Returns the paths that were downloaded. A file's text is its tag, and an empty text makes a folder. */
    private List<String> follow() throws IOException, InterruptedException {
        List<EntryJson> listed = files.entrySet().stream()
                .map(it -> new EntryJson(
                        it.getKey(), it.getValue().isEmpty(), it.getValue().length(), 0644, 0, it.getValue()))
                .toList();
        List<String> downloaded = new ArrayList<>();
        VersionSource source = new VersionSource() {
            @Override
            public Optional<List<EntryJson>> entries() {
                return Optional.of(listed);
            }

            @Override
            public void download(Part part, Staging staging) throws IOException {
                for (EntryJson entry :
                        part.only().orElseThrow().stream().mapToObj(listed::get).toList()) {
                    Path path = staging.content().resolve(entry.path());
                    if (entry.folder()) {
                        Files.createDirectory(path);
                    } else {
                        Files.writeString(path, entry.contentTag());
                    }
                    downloaded.add(entry.path());
                }
                duringDownload.run();
            }
        };
        try (FollowedFolder folder =
                new FollowedFolder(work.resolve("out"), InstantSource.system(), _ -> {}, beforeStep)) {
            folder.recover();
            revision++;
            folder.update(
                    new ReadJsonBuilder()
                            .readId("r")
                            .kind("folder")
                            .zoneId(zone)
                            .version("1." + revision)
                            .confirmed(true)
                            .contentId("c" + revision)
                            .entries(listed.size())
                            .path("")
                            .build(),
                    source);
        }
        return downloaded;
    }

    @Test
    void onlyChangedAndMissingFilesAreDownloaded() throws IOException, InterruptedException {
        files.putAll(Map.of("a", "1", "d", "", "d/x", "1", "d/y", "1", "e", "", "e/x", "1"));
        assertThat(follow()).hasSize(6);
        assertThat(follow()).isEmpty();

        files.put("d/y", "2");
        assertThat(follow()).containsExactly("d", "d/y");
        PathUtils.deleteDirectory(work.resolve("out/e"));
        assertThat(follow()).containsExactly("e", "e/x");

        files.remove("e/x");
        files.putAll(Map.of("a", "", "a/x", "3", "e", "3"));
        assertThat(follow()).containsExactly("a", "a/x", "e");
        assertThat(work.resolve("out/a/x")).hasContent("3");
        assertThat(work.resolve("out/e")).hasContent("3");
        assertThat(work.resolve("out/d/x")).hasContent("1");
    }

    @Test
    void anAdoptedFileIsDeletedOnlyAfterAVersionHasRewrittenIt() throws IOException, InterruptedException {
        Path out = Files.createDirectory(work.resolve("out"));
        for (String name : List.of("mine", "rewritten", "then-a-folder")) {
            Files.writeString(out.resolve(name), "1");
            files.put(name, "1");
        }
        follow();
        files.put("rewritten", "2");
        follow();
        files.clear();
        files.putAll(Map.of("then-a-folder", "", "then-a-folder/x", "3"));
        follow();
        files.clear();
        follow();

        assertThat(OnAnyDisk.contents(out)).isEqualTo(Map.of("mine", "1", "then-a-folder", "1"));
    }

    @Test
    void aSubfolderWithoutFilesOfTheEarlierLinkDoesNotStopAnother() throws IOException, InterruptedException {
        files.putAll(Map.of("d", "", "d/a", "first"));
        follow();
        Files.writeString(work.resolve("out/d/a"), "edited by the user");
        zone = "other";
        files.clear();
        files.put("b", "second");

        assertThat(follow()).containsExactly("b");
        assertThat(work.resolve("out/d/a")).hasContent("edited by the user");
    }

    private List<String> followVersion(Map<String, String> version) throws IOException, InterruptedException {
        files.clear();
        files.putAll(version);
        return follow();
    }

    private Map<String, String> out() throws IOException {
        return OnAnyDisk.contents(work.resolve("out"));
    }

    private Path replaced() throws IOException {
        return Staging.locate(work.resolve("out"), "follow").resolve("replaced");
    }

    @Test
    @Tag("slow")
    void renamesSwapsAndCyclesNeedNoDownloadAndSurviveACrashAtEveryStep() throws Exception {
        Map<String, String> before = Map.of("a", "1", "b", "2", "c", "3", "d", "", "d/x", "4", "e", "5", "log", "6");
        Map<String, String> after =
                Map.of("a", "2", "b", "3", "c", "1", "d", "4", "e", "", "e/x", "5", "log", "7", "log.1", "6");
        followVersion(before);
        AtomicInteger steps = new AtomicInteger();
        beforeStep = steps::incrementAndGet;
        assertThat(followVersion(after)).containsExactly("e", "log");
        assertThat(out()).isEqualTo(after);
        assertThat(replaced()).doesNotExist();
        assertThat(steps).hasValueGreaterThan(after.size());

        for (int crashAt = 0; crashAt < steps.get(); crashAt++) {
            beforeStep = () -> {};
            followVersion(before);
            AtomicInteger left = new AtomicInteger(crashAt);
            beforeStep = () -> {
                if (left.getAndDecrement() == 0) {
                    throw new IllegalStateException("crash");
                }
            };
            assertThatThrownBy(() -> followVersion(after)).hasMessage("crash");
            assertThat(follow())
                    .as("downloads after a crash at step %d", crashAt)
                    .isEmpty();
            assertThat(out()).isEqualTo(after);
        }
    }

    @Test
    void anEditedOrAdoptedFileIsNeverMoved() throws Exception {
        Path out = Files.createDirectory(work.resolve("out"));
        Files.writeString(out.resolve("adopted"), "1");
        followVersion(Map.of("adopted", "1", "edited", "2", "disguised", "3", "z", "4"));
        Files.writeString(out.resolve("edited"), "mine");
        FileTime time = Files.getLastModifiedTime(out.resolve("disguised"));
        Files.setLastModifiedTime(Files.writeString(out.resolve("disguised"), "u"), time);

        assertThat(followVersion(Map.of("x", "1", "y", "2", "z", "3"))).containsExactly("x", "y", "z");
        assertThat(out())
                .isEqualTo(Map.of("adopted", "1", "edited", "mine", "disguised", "u", "x", "1", "y", "2", "z", "3"));
    }

    @Test
    void aMoveDoesNotOverwriteWhatTheUserCreatesMeanwhile() throws Exception {
        followVersion(Map.of("a", "1"));
        duringDownload = () -> Files.writeString(work.resolve("out/b"), "mine");
        followVersion(Map.of("b", "1", "c", "2"));

        assertThat(out()).isEqualTo(Map.of("b", "mine", "c", "2"));
        assertThat(OnAnyDisk.contents(replaced())).containsValue("1");
    }

    @Test
    void aDiskThatIsExchangedDuringTheDownloadIsNotWritten() throws Exception {
        Path top = work;
        work = Files.createDirectory(top.resolve("mounted"));
        followVersion(Map.of("a", "other disk"));
        Files.move(work, top.resolve("second"));
        Files.createDirectory(work);
        followVersion(Map.of("a", "1"));
        Map<String, String> untouched = OnAnyDisk.contents(top.resolve("second"));
        duringDownload = () -> {
            Files.move(work, top.resolve("first"));
            Files.move(top.resolve("second"), work);
        };

        assertThatThrownBy(() -> followVersion(Map.of("a", "2"))).hasMessageContaining("removed or replaced");
        assertThat(OnAnyDisk.contents(work)).isEqualTo(untouched);
    }

    @Test
    void theOwnersJournalIsNotPutBesideADatabaseThatTheUserHasChanged() throws Exception {
        String header = "SQLite format 3\0";
        followVersion(Map.of("db", header + "a", "db-wal", "1"));
        Files.writeString(work.resolve("out/db"), header + "mine");
        Files.delete(work.resolve("out/db-wal"));
        followVersion(Map.of("db", header + "b", "db-wal", "2", "other", "3"));
        assertThat(out()).isEqualTo(Map.of("db", header + "mine", "other", "3"));

        Files.delete(work.resolve("out/db"));
        follow();
        assertThat(out()).isEqualTo(files);
    }

    @Test
    void aMissingDiskIsAwaitedUntilItsRecordIsDeleted() throws Exception {
        Path copy = work.resolve("out");
        assertThat(new FollowedDisk(work, copy, true).absence()).isPresent();
        followVersion(Map.of("a", "1"));
        assertThat(new FollowedDisk(work, copy, true).absence()).isEmpty();

        new FollowedDisk(work, copy, false).remember(new FollowedDisk.Place(work.toString(), "id-other"));
        FollowedDisk restarted = new FollowedDisk(work, copy, false);
        assertThat(restarted.absence().orElseThrow()).contains("is not mounted at " + work);
        FileTrees.delete(work.resolve("followed-disks"));
        assertThat(restarted.absence()).isEmpty();
    }
}
