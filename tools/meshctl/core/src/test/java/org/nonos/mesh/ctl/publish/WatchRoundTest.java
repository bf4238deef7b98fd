package org.nonos.mesh.ctl.publish;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.ctl.publish.Source.Checks;
import org.nonos.mesh.zone.selection.SelectionRules;

/** Checks what one round of a watch sends, holds back and leaves out. Reading a new file takes half a second. */
@Tag("slow")
class WatchRoundTest {
    private final Path folder;

    WatchRoundTest(@TempDir Path work) throws IOException {
        folder = work.toRealPath();
    }

    private void write(String... names) {
        try {
            for (String name : names) {
                Files.createDirectories(folder.resolve(name).getParent());
                Files.writeString(folder.resolve(name), "some content");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private SharedFiles round(Runnable afterListing, Path... busy) throws IOException {
        Checks checks = new Checks(Checks.FORMATS_ONLY.known(), _ -> afterListing.run(), _ -> {});
        return SharedFiles.ofFolder(
                List.of(folder), List.of(), false, checks, ReadPolicy.EVERYTHING.forWatch(Set.of(busy)));
    }

    @Test
    void aBusyJournalHoldsAFileThatIsNoSqliteDatabaseBackEvenAfterItsDeletion() throws IOException {
        write("a.db", "a.db-wal", "b.db", "quiet.db", "quiet.db-wal");
        try (SharedFiles files = round(() -> {}, folder.resolve("a.db-wal"), folder.resolve("b.db-wal"))) {
            assertThat(files.preview("").files()).containsOnlyKeys("quiet.db", "quiet.db-wal");
            assertThat(files.skipped().held()).contains("a.db", "a.db-wal", "b.db", "b.db-wal");
        }
    }

    @Test
    void aJournalThatChangesAfterTheListingHoldsItsFileBack() throws IOException {
        write("a.db", "a.db-wal", "other");
        Files.writeString(folder.resolve("a.db-wal"), "short");
        try (SharedFiles files = round(() -> write("a.db-wal"))) {
            assertThat(files.preview("").files()).containsOnlyKeys("other");
            assertThat(files.skipped().describe()).contains("a.db-wal is held back: a program is writing to it");
        }
    }

    @Test
    void lockFilesAreLeftOutAndNoBadEntryStopsTheOthers() throws IOException {
        write(
                ".n.txt.swp",
                "~$report.docx",
                ".~lock.a.odt#",
                "back\\slash",
                "guarded/private",
                "film.swf",
                "my-shm",
                "yarn.lock");
        Files.write(folder.resolve("guarded/.meshignore"), new byte[SelectionRules.MAX_IGNORE_FILE_BYTES + 1]);
        Files.createSymbolicLink(folder.resolve(".#n.txt"), Path.of("user@host.1234"));
        Files.createSymbolicLink(folder.resolve("dangling"), Path.of("nowhere"));
        Files.createSymbolicLink(folder.resolve("shortcut"), Path.of("guarded/private"));

        try (SharedFiles files = round(() -> {})) {
            assertThat(files.preview("").files()).containsOnlyKeys("film.swf", "my-shm", "yarn.lock");
            assertThat(files.skipped().describe())
                    .map(it -> it.substring(0, it.indexOf(':')))
                    .containsExactly(
                            "back\\slash is left out",
                            "dangling is left out",
                            "guarded is held back",
                            "shortcut is held back");
        }
    }

    @Test
    void excludedFoldersAreKnownBeforeTheyExist() throws IOException {
        Files.writeString(folder.resolve(".meshignore"), "/build/\n");

        assertThat(Stream.of("", "build", "src/build", "src/node_modules/x", ".git")
                        .map(folder::resolve)
                        .filter(FolderSelection.excludedFolders(List.of(folder), List.of("node_modules"), false)
                                .negate()))
                .containsExactly(folder, folder.resolve("src/build"));
    }
}
