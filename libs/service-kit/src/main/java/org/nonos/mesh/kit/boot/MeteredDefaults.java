package org.nonos.mesh.kit.boot;

import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/** Other defaults for a connection whose bytes are paid for. What the operator sets still wins. */
public final class MeteredDefaults implements EnvironmentPostProcessor, Ordered {
    private static final Map<String, Object> DEFAULTS = Map.of(
            "mesh.gateway.link-padding",
            "false",
            "mesh.gateway.port-mapping",
            "false",
            "mesh.discovery.target-links",
            "3",
            "mesh.discovery.capabilities",
            "gossip,verify-chaum-pedersen");

    /** @param metered no padding, few links, and neither relaying nor seeding for others */
    @ConfigurationProperties("mesh.connection")
    public record ConnectionProperties(
            @DefaultValue("false") boolean metered) {}

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (isMetered(environment)) {
            environment.getPropertySources().addLast(new MapPropertySource("metered", DEFAULTS));
        }
    }

    public static boolean isMetered(Environment environment) {
        return environment.getProperty("mesh.connection.metered", Boolean.class, false);
    }

    /** After the check of names, which knows only those of this process's layers. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }
}
