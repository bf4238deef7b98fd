package org.nonos.mesh.kit.boot;

import java.io.IOException;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.protocol.text.TypedText;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.FileSystemResource;

/**
 * Reads the file that {@value #KEY} names, which the containers of a node share. Unlike Spring's own locations, it overrides
 * environment variables. A deployment sets many of those to their defaults, and they would silently hide the operator's lines.
 */
public final class DeploymentSettings implements EnvironmentPostProcessor, Ordered {

    static final String KEY = "mesh.settings-file";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        String file = TypedText.line(environment.getProperty(KEY, ""));
        if (file.isEmpty()) {
            return;
        }
        try {
            for (PropertySource<?> part :
                    new SettingsFile().load(file, new FileSystemResource(file)).reversed()) {
                environment
                        .getPropertySources()
                        .addBefore(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, part);
            }
        } catch (IOException e) {
            throw new OperatorError(
                    "settings-unreadable",
                    KEY + " names " + file
                            + ", which is missing or cannot be read. Create the file, even if it is empty, and let"
                            + " this user read it. Under Compose it is settings/mesh.properties beside docker-compose.yml.",
                    e);
        }
    }

    @Override
    public int getOrder() {
        return ConfigDataEnvironmentPostProcessor.ORDER + 1;
    }
}
