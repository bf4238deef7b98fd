/**
 * Writes the folder of {@code mesh follow}, and runs its hooks. The node runs every follow, and {@code NodeDriver} takes the
 * steps that the node hands over in a {@code WriterSession}.
 *
 * <p>{@code FolderHost} does each step: an {@code Installer} has the files written, {@code HookRunner} runs the user's commands, and a
 * release whose command fails is {@code RolledBack}. {@code FolderMemory} keeps the delays and the requirement between runs.
 */
@NullMarked
package org.nonos.mesh.ctl.follow;

import org.jspecify.annotations.NullMarked;
