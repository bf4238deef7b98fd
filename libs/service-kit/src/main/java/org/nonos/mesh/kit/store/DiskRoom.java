package org.nonos.mesh.kit.store;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.OptionalLong;

/** How much room a disk has. */
public final class DiskRoom {

    private static final String[] UNITS = {"bytes", "kB", "MB", "GB", "TB"};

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
        double amount = bytes;
        int unit = 0;
        while (amount >= 999.5 && unit < UNITS.length - 1) {
            amount /= 1_000;
            unit++;
        }
        String format = unit > 0 && amount < 9.95 ? "%.1f %s" : "%.0f %s";
        return String.format(Locale.ROOT, format, amount, UNITS[unit]);
    }
}
