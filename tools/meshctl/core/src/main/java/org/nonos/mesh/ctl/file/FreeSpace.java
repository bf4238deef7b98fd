package org.nonos.mesh.ctl.file;

import java.nio.file.Path;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.Sizes;

/** Refuses a download before it begins, if its output cannot fit the disk. */
public final class FreeSpace {

    private FreeSpace() {}

    public static void require(Path folder, long bytes) {
        long free = folder.toFile().getUsableSpace();
        // Some network file systems report no size at all.
        if (bytes > free && folder.toFile().getTotalSpace() > 0) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    Sizes.bytes(bytes) + " are needed, and " + folder + " has " + Sizes.bytes(free)
                            + " free; make room, or choose another place with -o");
        }
    }
}
