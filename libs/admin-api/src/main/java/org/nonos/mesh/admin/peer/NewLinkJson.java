package org.nonos.mesh.admin.peer;

import org.jspecify.annotations.Nullable;

/**
 * Request to dial a node.
 *
 * @param endpoint {@code host} or {@code host:port}
 */
public record NewLinkJson(@Nullable String endpoint) {}
