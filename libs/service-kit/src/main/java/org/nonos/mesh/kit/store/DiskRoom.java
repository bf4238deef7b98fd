package org.nonos.mesh.kit.store;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;
import org.nonos.mesh.protocol.text.ByteSizes;

/** How much room a disk has. */
public final class DiskRoom {

    private DiskRoom() {}

    /** What this user may still write on the disk of a place, which need not exist yet; empty where it cannot be told. */
    public static OptionalLong freeBytes(Path place) {
        return freeBytes(place, _ -> 0);
    }

    /** Returns the same without a reserve, which depends on the disk's size. */
    public static OptionalLong freeBytes(Path place, LongUnaryOperator reserveOfSize) {
        for (Path there = place.toAbsolutePath(); there != null; there = there.getParent()) {
            if (Files.exists(there)) {
                // Asked for every chunk that is written; a FileStore would first read the table of mounts.
                File disk = there.toFile();
                long sizeBytes = disk.getTotalSpace();
                // Some network file systems do not know their size, and say 0 of 0.
                return sizeBytes == 0
                        ? OptionalLong.empty()
                        : OptionalLong.of(Math.max(0, disk.getUsableSpace() - reserveOfSize.applyAsLong(sizeBytes)));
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
