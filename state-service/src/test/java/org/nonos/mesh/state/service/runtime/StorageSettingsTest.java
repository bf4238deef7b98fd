package org.nonos.mesh.state.service.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StorageSettingsTest {
    @Test
    void theDefaultFloorFitsTheDiskAndEvictsNothing() {
        StateProperties.StorageSettings defaults = new StateProperties.StorageSettings(0, 0, 0);

        assertThat(defaults.floorBytes(10_000_000_000L)).isEqualTo(200_000_000);
        assertThat(defaults.floorBytes(1L << 40)).isEqualTo(1L << 30);
        assertThat(defaults.evicts()).isFalse();
        assertThat(new StateProperties.StorageSettings(0, 5, 0).floorBytes(1L << 40))
                .isEqualTo(5);
    }

    @Test
    void onlyAQuotaEvictsTheOperatorsCopies() {
        assertThat(new StateProperties.StorageSettings(0, 1_000_000_000, 0).evicts())
                .isFalse();
        assertThat(new StateProperties.StorageSettings(1_000_000_000, 0, 0).evicts())
                .isTrue();
    }
}
