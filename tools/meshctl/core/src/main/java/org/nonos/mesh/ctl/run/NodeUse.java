package org.nonos.mesh.ctl.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Says what a command needs of the node that it starts. */
public enum NodeUse {
    /** The command moves little data, so the node starts sooner without the optimising compiler. */
    BRIEF,
    /** The command may move much data, which needs that compiler's AES and SHA instructions. */
    TRANSFER,
    /** Strangers will also dial the node, so it asks the router for a port. */
    SERVING;

    private static final long MAX_BRIEF_BYTES = 1_000_000;

    /** Returns what sharing these paths once needs. The size of a folder or of standard input is not known yet. */
    public static NodeUse toShare(List<Path> paths) {
        boolean small = !paths.isEmpty()
                && paths.stream().allMatch(Files::isRegularFile)
                && paths.stream().mapToLong(path -> path.toFile().length()).sum() <= MAX_BRIEF_BYTES;
        return small ? BRIEF : TRANSFER;
    }
}
