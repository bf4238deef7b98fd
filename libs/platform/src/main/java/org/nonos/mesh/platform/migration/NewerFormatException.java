package org.nonos.mesh.platform.migration;

import java.io.IOException;
import java.io.Serial;
import java.nio.file.Path;

/** A later release has written the data. The message tells the user what to do. */
public final class NewerFormatException extends IOException {

    @Serial
    private static final long serialVersionUID = 1;

    NewerFormatException(Path folder, int format, int currentFormat) {
        super(folder + " has format " + format + " of a later release, but this release reads only formats up to "
                + currentFormat + "; run that release, or restore a backup from before the upgrade");
    }
}
