package org.nonos.mesh.kit.store;

import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Says what may still be written to a disk. Capsules stop at the disk's reserve, and all stores share that reserve by this one rule, so
 * that the last of it is left for deleting and for starting.
 */
public enum DiskBudget {
    /** The stores take everything. */
    AMPLE,
    /** Half of the reserve is used, so the stores take nothing new from peers. */
    OWN_ONLY,
    /** The stores take nothing new from this node's users either. */
    FULL;

    /** This is several times what the logs of the databases grow to between two checkpoints. */
    public static final long MAX_RESERVE_BYTES = 64L << 20;

    private static final int RESERVE_SHARE = 16;
    private static final long MAX_FULL_BYTES = 8L << 20;

    /** Returns the room that capsules leave to the stores on a disk of this size. */
    public static long reserveBytes(long diskBytes) {
        return Math.min(MAX_RESERVE_BYTES, diskBytes / RESERVE_SHARE);
    }

    /** Returns the room that zones leave to the rest of the node on a disk of this size. */
    public static long zoneReserveBytes(long diskBytes) {
        return 4 * reserveBytes(diskBytes);
    }

    /** Looks at the disk of a folder. A disk that does not tell its size counts as ample. */
    public static DiskBudget of(Path folder) {
        OptionalLong freeBytes = DiskRoom.freeBytes(folder);
        return freeBytes.isEmpty() || freeBytes.getAsLong() >= MAX_RESERVE_BYTES
                ? AMPLE
                : of(freeBytes.getAsLong(), folder.toFile().getTotalSpace());
    }

    public static DiskBudget of(long freeBytes, long diskBytes) {
        long reserveBytes = reserveBytes(diskBytes);
        if (freeBytes < Math.min(MAX_FULL_BYTES, reserveBytes / 3)) {
            return FULL;
        }
        return freeBytes < reserveBytes / 2 ? OWN_ONLY : AMPLE;
    }
}
