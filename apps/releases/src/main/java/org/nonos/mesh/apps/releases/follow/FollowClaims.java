package org.nonos.mesh.apps.releases.follow;

import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.admin.follow.FollowJson;

/** Names the follows as owners in the state layer, and removes what ended follows have left there. */
final class FollowClaims {
    private static final String PREFIX = "follow:";

    private final CapsuleHost host;

    FollowClaims(CapsuleHost host) {
        this.host = host;
    }

    static String owner(String followName) {
        return PREFIX + followName;
    }

    /** Returns the owner of a folder's copies. Several folders can follow one label, so it is named after the job. */
    static String folderOwner(String jobId) {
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
    static boolean isFolder(String owner) {
        return owner.startsWith(PREFIX) && !owner.contains(".");
    }
}
