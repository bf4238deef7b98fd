package org.nonos.mesh.install;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What one round did to a followed folder, counted in files.
 *
 * @param updated false if the folder had this version already
 * @param kept the paths that are not the version's because they are the user's
 * @param adopted the files that this round, being the first, found in the folder with the content of the version
 * @param replaced the folder that now holds what was changed and removed
 * @param moved how many of the added and changed files came from other paths of the folder
 * @param unwritable the folders that could not be updated because this user may not write to them
 */
public record FollowOutcome(
        boolean updated,
        int added,
        int changed,
        int removed,
        Set<String> kept,
        Set<String> adopted,
        Optional<Path> replaced,
        int moved,
        Set<Path> unwritable) {

    public static FollowOutcome unchanged(Set<Path> unwritable) {
        return new FollowOutcome(false, 0, 0, 0, Set.of(), Set.of(), Optional.empty(), 0, unwritable);
    }

    /** Adds the outcome of a second pass within the same round. */
    FollowOutcome plus(FollowOutcome later) {
        Set<String> allKept = new TreeSet<>(kept);
        allKept.addAll(later.kept);
        return new FollowOutcome(
                true,
                added + later.added,
                changed + later.changed,
                removed + later.removed,
                allKept,
                adopted,
                replaced.or(later::replaced),
                moved + later.moved,
                later.unwritable);
    }
}
