package org.nonos.mesh.gateway.service.admin;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Tokens that the operator supplies, so that several nodes can accept the same ones.
 *
 * @param adminTokenFile a file whose content replaces the node's admin token, at the start and whenever it changes
 * @param readTokenFile a file whose content replaces the node's read token in the same way
 */
@ConfigurationProperties("mesh.gateway")
public record TokenProperties(
        @Nullable Path adminTokenFile, @Nullable Path readTokenFile) implements FeatureSettings {}
