package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderSettingsTest {
    @TempDir
    Path data;

    private void runNode() throws IOException {
        Files.writeString(Files.createDirectories(data.resolve("gateway")).resolve("realm"), "nonos");
    }

    private void startOnDemand() throws IOException {
        FolderSettings.of(data).rememberStartByHand();
        Files.writeString(data.resolve(FolderSettings.COMMANDS_LOCK), "");
        runNode();
    }

    @Test
    void theFolderOfRelease020IsNoNewcomersEvenAfterACommandHasStartedItsNode() throws IOException {
        runNode();
        assertThat(FolderSettings.of(data).wasStartedByHand()).isTrue();
        startOnDemand();
        assertThat(FolderSettings.of(data).wasStartedByHand()).isTrue();
    }

    @Test
    void aFolderWhoseNodeOnlyCommandsHaveStartedStaysANewcomers() throws IOException {
        startOnDemand();
        startOnDemand();
        assertThat(FolderSettings.of(data).wasStartedByHand()).isFalse();
    }
}
