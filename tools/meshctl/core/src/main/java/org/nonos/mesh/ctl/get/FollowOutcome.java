package org.nonos.mesh.ctl.get;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * What one round did to a followed folder, counted in files.
 *
 * @param updated false if the folder had this version already
 * @param kept the paths that are not the version's because they are the user's
 * @param adopted the files that this round, being the first, found in the folder with the content of the version
 * @param replaced the folder that now holds what was changed and removed
 */
public record FollowOutcome(
        boolean updated,
        int added,
        int changed,
        int removed,
        Set<String> kept,
        Set<String> adopted,
        Optional<Path> replaced) {}
