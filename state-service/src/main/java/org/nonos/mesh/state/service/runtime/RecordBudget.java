package org.nonos.mesh.state.service.runtime;

import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.nonos.mesh.kit.store.DiskBudget;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.state.api.RecordRoom;
import org.nonos.mesh.state.service.storage.ContentRoom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the public records within the heap and the disk. Keys are free, so strangers could otherwise fill both with valid records.
 *
 * <p>The limits on numbers are the same on all nodes, so that their roots agree. They are lowered only on a heap that cannot hold them.
 */
final class RecordBudget {

    private static final Logger LOG = LoggerFactory.getLogger(RecordBudget.class);

    /** A record takes 14 to 26 bytes in its tree, depending on how full the tree's pages are. */
    private static final int HEAP_BYTES_PER_RECORD = 26;

    /** The trees may take half of the heap, and strangers' records a tenth of the disk. */
    private static final int HEAP_SHARE = 2;

    private static final int DISK_SHARE = 10;

    private final LongSupplier usedBytes;
    private final ContentRoom disk;
    private final Consumer<RecordRoom> changed;
    private RecordRoom told = RecordRoom.ALL;

    RecordBudget(LongSupplier usedBytes, ContentRoom disk, Consumer<RecordRoom> changed) {
        this.usedBytes = usedBytes;
        this.disk = disk;
        this.changed = changed;
    }

    /** Returns the part of the limits on manifests and receipts that fits the heap, at most 1. Each manifest has a receipt of its own. */
    static double partThatFits(int maxManifests, int maxReceipts, long heapBytes) {
        double neededBytes = HEAP_BYTES_PER_RECORD * (2.0 * maxManifests + maxReceipts);
        double part = Math.min(1, heapBytes / (HEAP_SHARE * neededBytes));
        if (part < 1) {
            LOG.warn(
                    "the heap is too small for {} manifests, so this node keeps {}; give it more memory, or lower mesh.state.limits.max-manifests",
                    maxManifests,
                    (int) (part * maxManifests));
        }
        return part;
    }

    /** Looks at the disk, and reports a change. */
    void check() {
        try {
            RecordRoom now = roomOf(usedBytes.getAsLong(), disk.diskBytes(), disk.freeBytes(), disk.reserveBytes());
            if (now != told) {
                told = now;
                changed.accept(now);
            }
        } catch (StoreException e) {
            LOG.debug("the size of the store is unknown, and the core reports the failing disk: {}", e.getMessage());
        }
    }

    /** Capsules stop at the reserve. Records may use half of it, so that a node whose capsules fill the disk still follows the mesh. */
    static RecordRoom roomOf(long usedBytes, long diskBytes, OptionalLong freeBytes, long reserveBytes) {
        if (diskBytes == 0 || freeBytes.isEmpty()) {
            return RecordRoom.ALL;
        }
        if (DiskBudget.of(freeBytes.getAsLong(), diskBytes) != DiskBudget.AMPLE
                || freeBytes.getAsLong() < Math.min(reserveBytes, diskBytes / 50) / 2) {
            return RecordRoom.OWN;
        }
        return usedBytes > diskBytes / DISK_SHARE ? RecordRoom.ESTABLISHED : RecordRoom.ALL;
    }
}
