package org.nonos.mesh.rollout;

import java.time.Duration;
import org.nonos.mesh.rollout.follow.FollowDelay;

/**
 * The operator's choices that concern the core. The host knows the others, such as the required proof.
 *
 * @param keepsSuperseded whether a release can still be fetched after the label has moved on. This holds for capsules, but a shared
 *     folder has only its newest version
 * @param recheckMillis how often the running release is judged again
 * @param staleMillis after this long without a confirmation, the label counts as stale
 */
public record RolloutPolicy(FollowDelay delay, boolean keepsSuperseded, long recheckMillis, long staleMillis) {
    /** Returns a limit that is longer than two of the longest pauses between lookups. */
    public static long staleMillis(boolean metered) {
        return Duration.ofHours(metered ? 12 : 2).toMillis();
    }
}
