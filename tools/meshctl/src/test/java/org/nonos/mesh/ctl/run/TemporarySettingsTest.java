package org.nonos.mesh.ctl.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporarySettingsTest {

    @TempDir
    Path data;

    @Test
    void onlyWhatFindsTheMeshIsInherited() throws IOException {
        Files.write(
                data.resolve("mesh.properties"),
                List.of(
                        "mesh.realm=home",
                        "#mesh.gateway.overlay.only=true",
                        "mesh.gateway.beaconPort = 4",
                        "mesh.gateway.advertised-endpoints=192.0.2.1:1"));

        assertThat(TemporarySettings.of(data, Optional.empty()).lines())
                .containsExactly("mesh.realm=home", "mesh.gateway.beaconPort = 4");
    }

    @Test
    void aUserWhoSetOverlayOnlyGetsNoTemporaryNode() throws IOException {
        Files.writeString(data.resolve("mesh.properties"), "mesh.gateway.overlay.only = \"Yes\"");

        assertThatThrownBy(() -> TemporarySettings.of(data, Optional.empty())).hasMessageContaining("IP address");
    }
}
