/**
 * Drives a rollout core for {@code mesh follow}, so that a folder obeys the same rules as the node's own sites and seeds.
 * {@code FolderRollout} reads the label through a {@code FollowSource} and runs the user's hook. An {@code Installer} does the work on the
 * files, in one way for a release and in another for a shared folder. {@code FolderMemory} keeps the delays and the requirement between
 * runs, and {@code FolderReports} describes the follow for the node's list.
 */
@NullMarked
package org.nonos.mesh.ctl.follow;

import org.jspecify.annotations.NullMarked;
