package org.nonos.mesh.gateway.service.feature;

/** Tells the gateway which releases the node's follows have, which is all that a download token may read. */
@FunctionalInterface
public interface FollowedReleases {
    /** Returns whether the follow of this label runs the capsule, or has run it last. This call does not block. */
    boolean has(String label, String capsuleId);
}
