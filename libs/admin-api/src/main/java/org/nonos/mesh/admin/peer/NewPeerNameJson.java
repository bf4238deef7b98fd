package org.nonos.mesh.admin.peer;

import org.jspecify.annotations.Nullable;

/**
 * Asks to name a node.
 *
 * @param name up to 32 letters, digits, blanks, dots, apostrophes, hyphens or underscores
 */
public record NewPeerNameJson(@Nullable String name) {}
