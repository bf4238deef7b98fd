/**
 * Keeps a node's sites, seeds and folders at the capsules that zone labels name. The rules are in {@code org.nonos.mesh.rollout}.
 * {@code FollowTable} has one {@code NodeFollow} and one {@code FollowLoops} for each follow. One loop reads the label through a
 * {@code LabelSource}, and the other lets the follow fetch, check, probe and switch through a {@code CapsuleHost}. Clocks, randomness and
 * threads come from the zones' context, so tests run all of it in virtual time.
 *
 * <p>{@code FolderTable} has a {@code FolderFollow} for each folder that a command writes. Both kinds are a {@code LabelFollow}, whose
 * {@code ReleaseJudge} checks proofs and approvals, and whose {@code FollowStatus} feeds every view.
 *
 * <p>{@code FollowSignals} acts on the signals of a zone's owner. {@code CandidateFetcher} copies a release before its label moves, and
 * {@code FollowCopies} decides how long that copy stays.
 */
@NullMarked
package org.nonos.mesh.apps.releases.follow;

import org.jspecify.annotations.NullMarked;
