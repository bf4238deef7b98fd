package org.nonos.mesh.admin.expose;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Echo;

/**
 * Request to expose a service.
 *
 * @param port 80 by default
 * @param targetHost one of {@code mesh.gateway.service-hosts}; by default the node's own machine
 * @param reducedAnonymity accepts a hidden address in a mesh that cannot hide its host
 */
@Echo(ServiceJson.class)
public record NewServiceJson(
        @Nullable Integer targetPort,
        @Nullable Integer port,
        @Nullable Boolean atNode,
        @Nullable List<@Nullable String> clients,
        @Nullable String targetHost,
        @Nullable Boolean reducedAnonymity) {

    /** Creates a request that is refused if the mesh cannot hide the host of a hidden address. */
    public NewServiceJson(
            @Nullable Integer targetPort,
            @Nullable Integer port,
            @Nullable Boolean atNode,
            @Nullable List<@Nullable String> clients,
            @Nullable String targetHost) {
        this(targetPort, port, atNode, clients, targetHost, null);
    }

    /** Creates a request for a service that listens on the node's own machine. */
    public NewServiceJson(
            @Nullable Integer targetPort,
            @Nullable Integer port,
            @Nullable Boolean atNode,
            @Nullable List<@Nullable String> clients) {
        this(targetPort, port, atNode, clients, null);
    }
}
