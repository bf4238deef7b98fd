package org.nonos.mesh.ctl.publish;

import java.nio.file.Path;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.view.PeerText;

/** A file was written, replaced or deleted while it was read. */
public final class FileChanged extends CheckFailure {

    private static final long serialVersionUID = 1;

    private final transient Path path;

    FileChanged(Path path) {
        super(
                ExitCode.FAILED,
                done -> PeerText.plain(path.toString()) + " changed while it was read, so nothing was " + done
                        + "; try again when no program writes to it");
        this.path = path;
    }

    /** As {@link ReadPolicy#busy} takes it. */
    public Path path() {
        return path;
    }
}
