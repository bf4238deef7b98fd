package org.nonos.mesh.install;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;

/** Lets the tests of other packages interrupt an update. */
public final class FollowedFolderAccess {
    private FollowedFolderAccess() {}

    public static FollowedFolder open(Path output, boolean atomic, Runnable beforeStep) throws IOException {
        return new FollowedFolder(output, atomic, InstantSource.system(), _ -> {}, beforeStep);
    }
}
