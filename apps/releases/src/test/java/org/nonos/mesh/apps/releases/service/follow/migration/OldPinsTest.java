package org.nonos.mesh.apps.releases.service.follow.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.apps.sharing.service.zone.migration.KeyTables;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutFailure;

class OldPinsTest {

    private boolean claimed;
    private boolean stateIsAway = true;

    @Test
    void aPinStaysListedUntilTheFollowsHaveClaimedAndItIsRemoved(@TempDir Path folder) {
        RowTable<byte[]> table = new KeyTables(
                        new GatewayData(folder, () -> new IdentityKey(new byte[IdentityKey.SEED_BYTES])))
                .openConcealed("follow-pins");
        table.put(Bytes32.ZERO, new byte[] {1});
        List<Bytes32> asked = new ArrayList<>();
        OldPins pins = new OldPins(table, () -> claimed, capsule -> {
            asked.add(capsule);
            if (stateIsAway) {
                throw RolloutFailure.noCapsule();
            }
        });

        pins.removeIfReady();
        assertThat(asked).isEmpty();

        claimed = true;
        pins.removeIfReady();
        assertThat(table.keys()).containsExactly(Bytes32.ZERO);

        stateIsAway = false;
        pins.removeIfReady();
        assertThat(asked).containsExactly(Bytes32.ZERO, Bytes32.ZERO);
        assertThat(table.keys()).isEmpty();
    }
}
