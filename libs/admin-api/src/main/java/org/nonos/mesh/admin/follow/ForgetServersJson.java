package org.nonos.mesh.admin.follow;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the servers that a rollout's status is to leave out.
 *
 * @param servers their ids, names or nodes
 * @param silent whether all silent servers are chosen too
 */
public record ForgetServersJson(
        @Nullable List<String> servers, @Nullable Boolean silent) {}
