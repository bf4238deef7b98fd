package org.nonos.mesh.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderMigrationsTest {

    @TempDir
    Path parent;

    private Path state;

    @BeforeEach
    void followAsRelease020() throws IOException {
        Files.writeString(Files.createDirectory(parent.resolve("out")).resolve("a"), "1");
        state = Files.createDirectory(Staging.locate(parent.resolve("out"), FollowedFolder.VERB));
        Files.writeString(
                state.resolve("current.json"),
                "{\"zoneId\":\"z\",\"version\":\"1.2\",\"contentId\":\"c\",\"entries\":{\"a\":\"foreign\"}}");
    }

    private FileListing opened() throws IOException {
        try (FollowedFolder folder = new FollowedFolder(parent.resolve("out"), InstantSource.system(), _ -> {})) {
            folder.recover();
            return folder.tree().listing();
        }
    }

    @Test
    void anOldListingOpensWholeAlsoAfterAnInterruptedConversion() throws IOException {
        FileListing whole = new FileListing("z", "1.2", "c", Map.of("a", "foreign"), Map.of(), Map.of(), Set.of());
        Files.writeString(state.resolve("current.json.new"), "{\"zone");
        assertThat(opened()).isEqualTo(whole);

        Files.delete(state.resolve("format"));

        assertThat(opened()).isEqualTo(whole);
        assertThat(state.resolve("format")).hasContent("1");
    }

    @Test
    void theStateOfALaterReleaseIsRefusedAndKept() throws IOException {
        Files.writeString(state.resolve("format"), "99\n");

        assertThatThrownBy(this::opened)
                .isInstanceOf(InstallFailure.class)
                .hasMessageContaining("format 99 of a later release");

        assertThat(state.resolve("current.json")).content().doesNotContain("stamps");
        assertThat(FollowedFolder.isTaken(parent.resolve("out"))).isFalse();
    }
}
