/**
 * Defines the messages between a node, which runs a follow, and the command that writes that follow's folder.
 * Both state a follow's options as a {@code FollowSpec}.
 *
 * <p>The writer sends every {@code WriterRequest}, and the node only replies. No reply has a field for a path or a hook, so a node
 * cannot choose what a writer with more rights runs, or where it writes. Any release may change these messages.
 */
@NullMarked
package org.nonos.mesh.rollout.writer;

import org.jspecify.annotations.NullMarked;
