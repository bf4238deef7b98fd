package org.nonos.mesh.ctl.get;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.zone.EntryJson;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.zone.ZoneEntry;

class FollowedFolderTest {

    @TempDir
    Path work;

    private final SortedMap<String, String> files = new TreeMap<>(ZoneEntry.PATH_ORDER);
    private String zone = "z";
    private int revision;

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
            }
        };
        try (FollowedFolder folder = new FollowedFolder(work.resolve("out"), InstantSource.system(), _ -> {})) {
            folder.recover();
            revision++;
            folder.update(
                    new ReadJson(
                            "r",
                            "folder",
                            null,
                            "",
                            zone,
                            "1." + revision,
                            0,
                            true,
                            "c" + revision,
                            listed.size(),
                            0,
                            0,
                            Map.of(),
                            null),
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
}
