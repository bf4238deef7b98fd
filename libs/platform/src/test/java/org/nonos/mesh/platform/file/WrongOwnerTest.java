package org.nonos.mesh.platform.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests pose as another user, because only root can create files that belong to somebody else. */
class WrongOwnerTest {
    private static final UnixOwner NODE = new UnixOwner(54_321, 54_322);

    @TempDir
    Path temp;

    @Test
    void aForeignFileIsNamedWithBothUsersAndACommandForTheWholeFolder() throws IOException {
        Path home = temp.resolve("Ann's node");
        Path store =
                Files.createFile(Files.createDirectories(home.resolve("state")).resolve("state.db"));

        assertThat(new WrongOwner(NODE, path -> !path.equals(store))
                        .search(home)
                        .orElseThrow())
                .startsWith(store + " belongs to uid "
                        + UnixOwner.ofThisProcess().orElseThrow().uid() + ", but this program runs as uid 54321.")
                .endsWith("chown -R 54321:54322 '" + temp + "/Ann'\\''s node'");
    }

    @Test
    void aReadOnlyFolderOfOurOwnIsNotBlamedOnItsOwner() {
        assertThat(new WrongOwner(UnixOwner.of(temp).orElseThrow(), _ -> false).search(temp))
                .isEmpty();
    }

    @Test
    void aVolumeThatItsGroupMayUseIsInOrderDespiteLostAndFound() throws IOException {
        Files.createDirectory(temp.resolve("lost+found"));

        assertThat(new WrongOwner(NODE, temp::equals).search(temp)).isEmpty();
    }
}
