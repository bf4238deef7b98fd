package org.nonos.mesh.gateway.service.feature;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;

/** A feature's Spring configuration. Its module names it in {@code AutoConfiguration.imports}; it applies wherever the gateway runs. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@AutoConfiguration(afterName = "org.nonos.mesh.gateway.service.GatewayAutoConfiguration")
@ConditionalOnBooleanProperty(name = "mesh.gateway.enabled", matchIfMissing = true)
public @interface GatewayFeature {}
