package org.nonos.mesh.zone.rollout;

import org.nonos.mesh.zone.follow.FollowDelay;

/**
 * The operator's choices that concern the core. The host knows the others, such as the required proof.
 *
 * @param keepsSuperseded whether a release can still be fetched after the label has moved on. This holds for capsules, but a shared
 *     folder has only its newest version
 * @param recheckMillis how often the running release is judged again
 * @param metered whether the label is read so rarely that it takes longer to become stale
 */
public record RolloutPolicy(FollowDelay delay, boolean keepsSuperseded, long recheckMillis, boolean metered) {}
