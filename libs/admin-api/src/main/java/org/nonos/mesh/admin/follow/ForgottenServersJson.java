package org.nonos.mesh.admin.follow;

import java.util.List;

/** Lists the servers that were removed from a rollout's status. */
public record ForgottenServersJson(List<RolloutServerJson> servers) {}
