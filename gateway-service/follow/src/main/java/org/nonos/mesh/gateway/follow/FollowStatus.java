package org.nonos.mesh.gateway.follow;

import org.nonos.mesh.zone.rollout.RolloutStatus;

/**
 * One site or seed that the node follows, as its operator sees it.
 *
 * @param declared whether the follow comes from the node's settings
 */
public record FollowStatus(FollowSpec spec, boolean declared, RolloutStatus rollout) {
    public String name() {
        return spec.name().text();
    }
}
