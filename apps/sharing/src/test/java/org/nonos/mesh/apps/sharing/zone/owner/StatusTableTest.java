package org.nonos.mesh.apps.sharing.zone.owner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.InlineExecutor;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;

class StatusTableTest {
    private static final Bytes32 ZONE = Bytes32.ZERO;
    private static final ZoneStatus MIRRORED = new ZoneStatus(ZoneStatus.State.MIRRORED, 6, 0, 0, List.of(), false);

    private final VirtualTime time = new VirtualTime();
    private final StatusTable table = new StatusTable(new InlineExecutor(time));

    @Test
    void onlyThePlacingOfTheLastChangeEndsTheWait() {
        StatusTable.Change replaced = table.current(ZONE);
        table.begin(ZONE);
        assertThat(table.isCurrent(ZONE, replaced)).isFalse();
        time.afterMillis(10, () -> table.finish(ZONE, replaced, MIRRORED));
        time.afterMillis(20, () -> table.progress(table.current(ZONE), 1, 2));
        time.afterMillis(30, () -> table.finish(ZONE, table.current(ZONE), MIRRORED));

        table.awaitPlaced(ZONE);
        assertThat(time.nowMillis()).isEqualTo(30);
    }

    @Test
    void nobodyWaitsForARemovedZone() {
        table.begin(ZONE);
        time.afterMillis(10, () -> table.remove(ZONE));
        table.awaitPlaced(ZONE);
        assertThat(time.nowMillis()).isEqualTo(10);
    }
}
