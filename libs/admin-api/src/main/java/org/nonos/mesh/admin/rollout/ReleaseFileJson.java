package org.nonos.mesh.admin.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says what a release file has brought.
 *
 * @param label is the label without its zone's name, or null if the file carries a capsule by itself
 * @param length is that of the capsule, in bytes
 * @param hasApprovals whether approvals came with the release; each follow checks them itself
 * @param listed whether the node offers the release to other nodes
 * @param repeated whether the label's last file had brought the same release
 * @param follows are the names of this node's follows of the label, which now read it
 */
public record ReleaseFileJson(
        @Nullable String label,
        String capsuleId,
        String name,
        String version,
        long length,
        boolean hasApprovals,
        boolean listed,
        boolean repeated,
        List<String> follows) {}
