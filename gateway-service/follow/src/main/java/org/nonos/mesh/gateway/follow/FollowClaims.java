package org.nonos.mesh.gateway.follow;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.gateway.zone.store.RowFormat;
import org.nonos.mesh.gateway.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Names the follows as owners in the state layer, and removes what ended follows and release 0.4.0 have left there. */
public final class FollowClaims {
    private static final String PREFIX = "follow:";

    private final CapsuleHost host;
    /** Release 0.4.0 kept a follow's copies with the operator's pin, and listed those pins in this table. */
    private final RowTable<Boolean> oldPins;

    FollowClaims(CapsuleHost host, RowTable.Source tables) {
        this.host = host;
        this.oldPins = tables.openConcealed(
                "follow-pins", new RowFormat<Boolean>((flag, out) -> out.u8(flag ? 1 : 0), ByteReader::flag));
    }

    static String owner(String followName) {
        return PREFIX + followName;
    }

    /** Returns the owner of a folder's copies. Several folders can follow one label, so it is named after the job. */
    public static String folderOwner(String jobId) {
        return owner(FollowJson.folderName(jobId));
    }

    /** Ends the claims of the sites and seeds that are not among these names. A crash can leave such a claim behind. */
    void releaseAllBut(Set<String> followNames) {
        host.owners().stream()
                .filter(it ->
                        it.startsWith(PREFIX) && !isFolder(it) && !followNames.contains(it.substring(PREFIX.length())))
                .forEach(it -> host.release(it));
    }

    /** Returns the names of the folders that have claimed copies. */
    Stream<String> folders() {
        return host.owners().stream().filter(FollowClaims::isFolder).map(it -> it.substring(PREFIX.length()));
    }

    /** The name of a site or seed always has a dot. */
    public static boolean isFolder(String owner) {
        return owner.startsWith(PREFIX) && !owner.contains(".");
    }

    /** While there are such pins, a pin that the operator sets on the same capsule would be removed with them. */
    boolean hasOldPins() {
        return !oldPins.keys().isEmpty();
    }

    /** Call this only when all follows have claimed their copies. */
    void removeOldPins() {
        for (Bytes32 capsule : List.copyOf(oldPins.keys())) {
            host.unpin(capsule);
            oldPins.remove(capsule);
        }
    }
}
