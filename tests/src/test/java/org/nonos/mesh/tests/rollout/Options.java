package org.nonos.mesh.tests.rollout;

import java.util.List;
import org.nonos.mesh.rollout.follow.FollowDelay;

/**
 * The options of one command that an operator gives.
 *
 * @param required is empty if the command does not mention a requirement
 */
record Options(FollowDelay delay, List<String> required, boolean dropRequirement) {
    static final Options DEFAULT = new Options(FollowDelay.NONE, List.of(), false);
}
