package org.nonos.mesh.admin.node;

import org.jspecify.annotations.Nullable;

/**
 * Request to change a log level.
 *
 * @param level error, warn, info, debug or trace
 */
public record LogLevelJson(@Nullable String level) {}
