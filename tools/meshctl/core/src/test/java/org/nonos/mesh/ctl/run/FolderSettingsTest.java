package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.layer.Realm;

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

    private FolderSettings saved(String text) throws IOException {
        Files.writeString(data.resolve("mesh.properties"), text);
        return FolderSettings.of(data);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mesh.realm=\"küche\" # our mesh",
                "mesh.realm=k\\u00fcche",
                "mesh.realm küche",
                "Mesh.Realm: “küche”",
                "mesh.realm=küche\n#mesh.realm=old",
                "mesh.realm-key-file=C:\\keys\\\nmesh.realm=küche"
            })
    void theRealmIsTheOneThatTheNodeReads(String text) throws IOException {
        assertThat(saved(text).namedRealm(Map.of())).contains(new Realm("küche"));
    }

    @Test
    void aRealmThatTheNodeRefusesIsNotGuessed() {
        assertThatThrownBy(() -> saved("mesh.realm=club # ours").namedRealm(Map.of()))
                .hasMessageContainingAll("mesh.realm", "has a # after its value");
    }

    @Test
    void aWindowsPathKeepsItsBackslashesAlsoInACopyOfTheFile() throws IOException {
        String path = "\\\\server\\share\\key";
        FolderSettings settings = saved("mesh.realm-key-file=" + path);

        assertThat(settings.pathOf("mesh.realm-key-file", Map.of())).contains(path);
        assertThat(saved(String.join("\n", settings.lines())).file()).isEqualTo(settings.file());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mesh.gateway.overlay.only=Yes # Tor", "export MESH_GATEWAY_OVERLAY_ONLY=true"})
    void anOptionWithoutAValueLeavesTheNodeHidden(String text) throws IOException {
        FolderSettings.remember(data, List.of("--mesh.gateway.overlay.only="));

        assertThat(saved(text).isHidden()).isTrue();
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
