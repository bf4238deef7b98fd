package org.nonos.mesh.gateway.follow;

import java.util.Optional;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.zone.rollout.RolloutStatus;

/**
 * Describes one follow of a label. The list of follows, the findings, the metrics and the publisher's reports are all made from it.
 *
 * @param declared whether the follow comes from the node's settings
 * @param folder is present if a command writes the releases to a folder
 */
public record FollowStatus(FollowSpec spec, boolean declared, RolloutStatus rollout, Optional<Folder> folder) {
    /**
     * Identifies a command's folder without its path or its link.
     *
     * @param silent whether the command has stopped calling the node
     */
    public record Folder(String jobId, String name, boolean silent) {}

    /** Describes a site or seed. */
    public FollowStatus(FollowSpec spec, boolean declared, RolloutStatus rollout) {
        this(spec, declared, rollout, Optional.empty());
    }

    public String name() {
        return folder.map(Folder::name).orElseGet(spec.name()::text);
    }

    public String action() {
        return folder.isPresent() ? FollowJson.FOLDER : spec.action();
    }
}
