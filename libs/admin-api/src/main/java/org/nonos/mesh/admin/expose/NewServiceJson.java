package org.nonos.mesh.admin.expose;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Echo;

/**
 * Request to expose a service.
 *
 * @param port 80 by default
 */
@Echo(ServiceJson.class)
public record NewServiceJson(
        @Nullable Integer targetPort,
        @Nullable Integer port,
        @Nullable Boolean atNode,
        @Nullable List<@Nullable String> clients) {}
