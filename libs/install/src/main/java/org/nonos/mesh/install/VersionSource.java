package org.nonos.mesh.install;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.zone.EntryJson;

/** The files of one version, for a {@link FollowedFolder}. */
public interface VersionSource {

    /** In path order; empty if the node is too old to list them. */
    Optional<List<EntryJson>> entries() throws IOException, InterruptedException;

    /** Completes the part below {@link Staging#content}, which may hold its beginning. */
    void download(Part part, Staging staging) throws IOException, InterruptedException;
}
