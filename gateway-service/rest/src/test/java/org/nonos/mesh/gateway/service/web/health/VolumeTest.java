package org.nonos.mesh.gateway.service.web.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.local.shared.DiskUsage;
import org.nonos.mesh.protocol.layer.Layer;

class VolumeTest {

    @ParameterizedTest
    @CsvSource({
        "GATEWAY, 10000, 1300, true, ok, ''",
        "GATEWAY, 10000, 1200, true, low, GATEWAY-DISK-LOW",
        "GATEWAY, 1000, 300, true, low, GATEWAY-DISK-LOW",
        "GATEWAY, 1000, 240, true, full, GATEWAY-DISK-FULL",
        "GATEWAY, 10000, 260, true, full, GATEWAY-DISK-FULL",
        "GATEWAY, 64, 60, true, ok, ''",
        "GATEWAY, 4000000, 6000, true, ok, ''",
        "TRUST, 100, 50, true, ok, ''",
        "TRUST, 100, 0, true, full, GATEWAY-DISK-FULL",
        "STATE, 0, 0, true, ok, ''",
        "STATE, 1000, 900, false, read-only, GATEWAY-DISK-READ-ONLY"
    })
    void theWarningComesBeforeWritesFail(
            Layer layer, long sizeMegabytes, long freeMegabytes, boolean writable, String state, String code) {
        Volume volume = new Volume(
                List.of(layer),
                DiskUsage.newBuilder()
                        .setSizeBytes(sizeMegabytes * 1_000_000)
                        .setFreeBytes(freeMegabytes * 1_000_000)
                        .setCanWrite(writable)
                        .build());

        assertThat(volume.toJson().state()).isEqualTo(state);
        assertThat(volume.finding().map(Finding::code).orElse("")).isEqualTo(code);
    }
}
