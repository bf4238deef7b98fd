package org.nonos.mesh.apps.releases.service.follow.migration;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneExecutor;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.RolloutFailure;

/**
 * Release 0.4.0 kept a follow's copies with the operator's pin, and listed those pins in a table. They lie in the state layer, and may go
 * only when every follow has claimed its copies there. This conversion therefore waits for the running node, and the table is its record
 * of progress.
 *
 * @param ready returns whether the follows run and have claimed their copies
 * @param unpin fails with a {@link RolloutFailure} while the state layer is away
 */
record OldPins(RowTable<byte[]> pins, BooleanSupplier ready, Consumer<Bytes32> unpin) {

    /** Tries every second, because a pin that the operator sets on such a capsule meanwhile would be removed too. */
    void removeSoon(ZoneExecutor executor) {
        if (!pins.keys().isEmpty()) {
            executor.afterMillis(
                    Intervals.SECOND,
                    () -> executor.execute(() -> {
                        removeIfReady();
                        removeSoon(executor);
                    }));
        }
    }

    void removeIfReady() {
        try {
            for (Bytes32 capsule : ready.getAsBoolean() ? List.copyOf(pins.keys()) : List.<Bytes32>of()) {
                unpin.accept(capsule);
                pins.remove(capsule);
            }
        } catch (RolloutFailure | ZoneFailure _) {
            // The next attempt continues.
        }
    }
}
