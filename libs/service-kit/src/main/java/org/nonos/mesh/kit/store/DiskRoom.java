package org.nonos.mesh.kit.store;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.nonos.mesh.protocol.text.ByteSizes;

/** How much room a disk has. */
public final class DiskRoom {

    /** Zones leave this much of the gateway's volume to the rest of the node. */
    public static final long ZONE_RESERVE_BYTES = 256L << 20;

    private DiskRoom() {}

    /** What this user may still write on the disk of a place, which need not exist yet; empty where it cannot be told. */
    public static OptionalLong freeBytes(Path place) {
        for (Path there = place.toAbsolutePath(); there != null; there = there.getParent()) {
            if (Files.exists(there)) {
                // Asked for every chunk that is written; a FileStore would first read the table of mounts.
                File disk = there.toFile();
                // Some network file systems do not know their size, and say 0 of 0.
                return disk.getTotalSpace() == 0 ? OptionalLong.empty() : OptionalLong.of(disk.getUsableSpace());
            }
        }
        return OptionalLong.empty();
    }

    static boolean hasLess(Path place, long bytes) {
        OptionalLong free = freeBytes(place);
        return free.isPresent() && free.getAsLong() < bytes;
    }

    /** For people: "45 MB", "1.5 GB". In powers of a thousand, as disks are sold. */
    public static String text(long bytes) {
        return ByteSizes.formatRounded(bytes);
    }
}
