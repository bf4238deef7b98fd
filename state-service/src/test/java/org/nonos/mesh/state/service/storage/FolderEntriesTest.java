package org.nonos.mesh.state.service.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FolderEntriesTest {

    private static final Path ROOT = Path.of("content");
    private static final Path FOLDER = ROOT.resolve("ab");

    private final List<Path> synced = new ArrayList<>();
    private boolean broken;
    private Runnable during = () -> {};
    private final FolderEntries entries = new FolderEntries(ROOT, folder -> {
        during.run();
        if (broken) {
            throw new IOException("no");
        }
        synced.add(folder);
    });

    @Test
    void aFileIsDurableOnceEachFolderAboveItWasSynced() throws IOException {
        entries.makeDurable(FOLDER.resolve("one"));
        assertThat(synced).containsExactly(FOLDER, ROOT);
        entries.makeDurable(FOLDER.resolve("one"));
        assertThat(synced).hasSize(2);
        entries.makeDurable(FOLDER.resolve("two"));
        assertThat(synced).containsExactly(FOLDER, ROOT, FOLDER);
    }

    @Test
    void aFolderThatCouldNotBeSyncedIsSyncedTheNextTime() throws IOException {
        broken = true;
        assertThatThrownBy(() -> entries.makeDurable(FOLDER.resolve("one"))).isInstanceOf(IOException.class);
        broken = false;
        entries.makeDurable(FOLDER.resolve("one"));
        assertThat(synced).containsExactly(FOLDER, ROOT);
    }

    @Test
    void whileOneThreadSyncsAnotherDoesNotRelyOnIt() throws IOException {
        during = () -> {
            during = () -> {};
            try {
                entries.makeDurable(FOLDER.resolve("one"));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
            assertThat(synced).as("by the other thread itself").containsExactly(FOLDER, ROOT);
        };
        entries.makeDurable(FOLDER.resolve("one"));
    }

    @Test
    void aMoveIsMadeDurableWhateverWasThereBefore() throws IOException {
        entries.makeDurable(FOLDER.resolve("one"));
        synced.clear();
        entries.makeMoveDurable(FOLDER.resolve("one"));
        assertThat(synced).containsExactly(FOLDER);
    }
}
