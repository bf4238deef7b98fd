package org.nonos.mesh.install;

import java.nio.file.Path;
import org.nonos.mesh.protocol.text.ByteSizes;

/** Refuses a download before it begins, if its output cannot fit the disk. */
public final class FreeSpace {

    private FreeSpace() {}

    public static void require(Path folder, long bytes) {
        long free = folder.toFile().getUsableSpace();
        // Some network file systems report no size at all.
        if (bytes > free && folder.toFile().getTotalSpace() > 0) {
            throw new InstallFailure(ByteSizes.format(bytes) + " are needed, and " + folder + " has "
                    + ByteSizes.format(free) + " free; make room, or choose another place with -o");
        }
    }
}
