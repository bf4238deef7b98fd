/**
 * Keeps a node at the capsules that zone labels name. {@code FollowTable} has one {@code Rollout} and one {@code FollowLoops} for each
 * follow. One loop reads the label through a {@code LabelSource}, and the other lets the rollout fetch, check, probe and switch through
 * a {@code CapsuleHost}. Clocks, randomness and threads come from the zones' context, so tests run all of it in virtual time.
 */
@NullMarked
package org.nonos.mesh.gateway.follow;

import org.jspecify.annotations.NullMarked;
