/**
 * Drives a rollout core for {@code mesh follow}, so that a folder obeys the same rules as the node's own sites and seeds.
 * {@code FolderRollout} reads the label through a {@code FollowSource}. {@code FolderHost} does the work that the core asks for: an
 * {@code Installer} writes the files of a release or of a shared folder, {@code HookRunner} runs the user's commands, and a release whose
 * command fails is {@code RolledBack}. {@code FolderMemory} keeps the delays and the requirement between
 * runs, and {@code FolderReports} describes the follow for the node's list.
 */
@NullMarked
package org.nonos.mesh.ctl.follow;

import org.jspecify.annotations.NullMarked;
