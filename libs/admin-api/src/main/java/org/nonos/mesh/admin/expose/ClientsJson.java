package org.nonos.mesh.admin.expose;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Echo;

/**
 * Request to change who may reach a service.
 *
 * @param clients keys
 */
@Echo(ServiceJson.class)
public record ClientsJson(@Nullable List<@Nullable String> clients) {}
