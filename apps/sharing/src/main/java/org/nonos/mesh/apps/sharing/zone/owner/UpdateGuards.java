package org.nonos.mesh.apps.sharing.zone.owner;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.zone.ZoneChanges;

/** Refuses the updates of a zone that are probably mistakes. The owner overrides each refusal with {@code force}. */
record UpdateGuards(ZoneSource remembered, ZoneSource source, ZoneChanges changes) {

    static void requireContent(WrittenVersion before, WrittenVersion next) {
        if (next.empties(before)) {
            throw refusal("This update would remove all or nearly all of the zone, also on the machines that"
                    + " follow it, so nothing was shared. Check the source, such as whether its disk is mounted");
        }
    }

    /** A folder that was moved has mostly the same names, and whoever adds a path to the earlier ones means to. */
    void requireSameFolder() {
        if (!source.paths().isEmpty()
                && !source.paths().containsAll(remembered.paths())
                && changes.common() + changes.removed() > 0
                && !changes.keepsMostNames()) {
            throw refusal("This name was last shared from another path, and everybody who has its link would get these"
                    + " other files instead, so nothing was shared. Choose another name for a new link");
        }
    }

    /** The folder into which the recovery has written the files is remembered, and holds nothing that was excluded. */
    void requireNoAdditions() {
        boolean recoveredFolder = !source.paths().isEmpty() && source.paths().equals(remembered.paths());
        if (changes.added() > 0 && !recoveredFolder && remembered.excludes().containsAll(source.excludes())) {
            throw refusal(
                    "This zone was recovered or written elsewhere, so this node may not know all of its exclusions."
                            + " The update would add " + Plurals.count(changes.added(), "file")
                            + ", so nothing was shared. Check with --dry-run, and repeat any --exclude");
        }
    }

    private static ZoneFailure refusal(String sentences) {
        return ZoneFailure.conflict(ErrorCodes.SHARE_SHRUNK, sentences + "; mesh share --force shares it anyway.");
    }
}
